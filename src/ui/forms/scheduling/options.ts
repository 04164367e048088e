/** The options of the nodes and components that both scheduling forms draw. */
import type { FormReading } from '../form.ts';

export const PLACEMENT_OPTIONS = [
  'hide:verdicts',
  'hide:tolerations',
  'hide:nomination',
  'hide:limit',
  'hide:deleted',
  'hide:queue',
  'hide:counts',
  'hide:request',
  'hide:link',
  'with:usage',
  'with:others',
  'with:new',
  'with:nodeName',
  'with:verdicts',
  'with:controllers',
  'with:share',
  'with:state',
] as const;

export type Reading = FormReading<(typeof PLACEMENT_OPTIONS)[number]>;
