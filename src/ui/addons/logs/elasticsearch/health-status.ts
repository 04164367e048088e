import type { ElasticsearchHealth } from '../../../../protocol/view-state.ts';
import type { GlyphStatus } from '../../../kit/status-glyph.tsx';

/** Elasticsearch's three colours as shapes and words of the page. */
export const healthStatus = (health: ElasticsearchHealth): GlyphStatus =>
  (({ green: 'ready', yellow: 'warning', red: 'failed' }) as const)[health];
