/** States of the Prometheus and logs X-rays and of the case studies, each at a step of its lesson. */
import type { Page } from '@playwright/test';
import { openLesson } from '../browser/moments.ts';

interface Shown {
  /** A kind of part, or the name of a case study. */
  readonly part: string;
  readonly view?: string;
  readonly about?: string;
}

const at =
  (step: string, subject: string, shown: Shown) =>
  async (page: Page): Promise<void> => {
    await openLesson(page, step);
    await page.evaluate(({ part, view = '', about = '' }) => {
      const session = window.__orrery;
      const parts = session.trace.dynamicComponents.presentAt(session.playhead.us);
      const xray = parts.find(({ kind }) => kind === part)?.id ?? part;
      session.set({
        canvas: { kind: 'inside', part: xray, view, about, picture: null, under: { kind: 'cluster' } },
      });
    }, shown);
    const selector = `[data-subject~="${subject}"], [data-subject^="${subject}:"]`;
    await page
      .locator(subject === '' ? '[data-xray] table' : selector)
      .first()
      .waitFor();
  };

export const OBSERVABILITY_STATES: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  'prometheus-pipeline': at('who-wakes-you@4', 'alert', { part: 'prometheus' }),
  'prometheus-graph': at('who-wakes-you@6', 'legend', {
    part: 'prometheus',
    view: 'graph',
    about: 'kubelet_running_pods',
  }),
  'prometheus-monitors': at('monitor-without-targets@7', 'targets', { part: 'prometheus', view: 'monitors' }),
  'logs-line': at('where-logs-live@8', 'log', { part: 'logstash', view: 'line' }),
  'logs-search': at('where-logs-live@8', 'hits', { part: 'logstash', view: 'search', about: 'sold' }),
  'logs-shards': at('where-logs-live@10', '', { part: 'elasticsearch' }),
  'case-study-outage': at('who-wakes-you@6', 'alert', { part: 'outage' }),
};
