/** The Headlamp dashboard, and the web browser in which it is open. */
import { clickText } from '../../../protocol/addons/dashboard.ts';
import { idleLoad, MB } from '../../os/catalogue.ts';
import { fixedResponse, listen, logNotSimulated } from '../../os/program-steps.ts';
import type { AddOn } from '../descriptor.ts';
import { createBrowser } from './headlamp/page/browser.ts';
import { createDashboardInContainer } from './headlamp/server/in-container.ts';
import { DASHBOARD_PORT, dashboardAddOnObjects } from './manifests.ts';

const BROWSER = { id: 'browser', address: '198.51.100.8' };

export const dashboard: AddOn = {
  presets: {
    dashboard: {
      load: () =>
        Promise.all([
          import('./manifests.ts'),
          import('./headlamp/server/in-container.ts'),
          import('./headlamp/page/browser.ts'),
        ]),
      manifests: () => dashboardAddOnObjects(),
      parts: ({ nodes, routeFromOutside }) => [
        createBrowser({
          ...BROWSER,
          routeTo: routeFromOutside,
          doors: nodes.map(({ address }) => address),
          port: DASHBOARD_PORT,
        }),
      ],
      browser: BROWSER,
    },
  },
  images: [
    {
      repository: 'ghcr.io/headlamp-k8s/headlamp',
      compressedInBytes: 78 * MB,
      newest: [0, 45],
      tags: ['latest'],
      entrypoint: ['/headlamp/headlamp-server', '-html-static-dir', '/headlamp/frontend'],
      cmd: [],
      shell: 'busybox',
      isMusl: true,
    },
  ],
  programs: [
    {
      binary: 'headlamp-server',
      idle: idleLoad(1, 45),
      start: () => ({ steps: [...logNotSimulated(), listen(4466, fixedResponse('OK'))] }),
      part: {
        kind: 'dashboard',
        create: (component, { apiserver }) => createDashboardInContainer(component, apiserver),
      },
    },
  ],
  routeAction: (action) =>
    action.kind === 'dashboard' ? { part: BROWSER.id, params: { line: clickText(action.click) } } : undefined,
};
