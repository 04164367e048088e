/** Lets a panel show the lesson catalog without importing `ui/learn`. The app provides the element. */
import { createContext, type ReactNode } from 'react';

export const LessonCatalogContext = createContext<ReactNode>(null);
