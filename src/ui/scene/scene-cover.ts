/** Lets the page lay a motion of its own over the scene, which stays in place beneath it. */
import { createContext, type ReactNode } from 'react';
import type { Viewport } from '../diagram/camera.ts';
import type { Frame } from '../diagram/frame.ts';
import type { Canvas } from '../pictures/canvas-size.ts';

export interface CoveredScene {
  readonly frame: Frame;
  /** Where the frame is on the screen. */
  readonly viewport: Viewport;
  readonly canvas: Canvas;
  /** Pixels for each unit of the canvas. */
  readonly zoom: number;
}

export const SceneCover = createContext<((scene: CoveredScene) => ReactNode) | undefined>(undefined);
