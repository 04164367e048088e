import { formatDuration } from '../../../kit/template.ts';
import type { GlyphStatus } from '../../../kit/status-glyph.tsx';
import type { MetricsTarget } from '../../../../protocol/addons/metrics.ts';
import type { StageLook } from '../../../widgets/stages/stages.tsx';
import type { AlertPipeline } from './pipeline-model.ts';

export interface PipelineStageProps {
  readonly pipeline: AlertPipeline;
  /** The time of the answer that the pipeline was computed from. */
  readonly us: number;
}

export const HEALTH_STATUS: Readonly<Record<MetricsTarget['health'], GlyphStatus>> = {
  up: 'ready',
  down: 'failed',
  unknown: 'unknown',
};

export const lookOf = (isCurrent: boolean, hasContent = true): StageLook =>
  isCurrent ? 'current' : hasContent ? 'normal' : 'empty';

/** A duration in whole seconds, for countdowns. */
export const wholeSeconds = (us: number): string =>
  us < 500_000 ? '0 s' : formatDuration(Math.round(us / 1e6) * 1e6);

/** A duration as a configuration file has it: `1m`, `15s`. */
export const settingText = (us: number): string => wholeSeconds(us).replaceAll(' ', '');
