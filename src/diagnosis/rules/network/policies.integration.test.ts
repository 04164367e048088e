import { testBreakages } from '../../testing/breakage.ts';
import { addPolicy, HEALS, withClient } from '../../testing/network.ts';

const fromRole = (role: string) => [{ podSelector: { matchLabels: { role } } }];

testBreakages([
  withClient(
    'deny all ingress',
    (app) => addPolicy(app, app.word, { podSelector: {} }),
    ({ word }) => [word, 'ingress'],
    HEALS,
  ),
  withClient(
    'egress without DNS',
    (app) =>
      addPolicy(app, app.word, {
        podSelector: {},
        policyTypes: ['Egress'],
        egress: [{ to: [{ podSelector: {} }] }],
      }),
    ({ word }) => [word, 'egress', '53'],
    HEALS,
  ),
  withClient(
    'wrong peer label',
    (app) => addPolicy(app, app.word, { podSelector: {}, ingress: [{ from: fromRole('frontend') }] }),
    ({ word }) => [word, 'role=frontend', 'role=client'],
    HEALS,
  ),
  withClient(
    "the Service's port in place of the Pod's",
    (app) =>
      addPolicy(app, app.word, {
        podSelector: {},
        ingress: [{ from: fromRole('client'), ports: [{ port: app.port }] }],
      }),
    ({ word, port }) => [word, 'spec.ingress[0].ports', String(port)],
    HEALS,
  ),
  withClient(
    'allowing policy with a misspelt podSelector',
    (app) => {
      addPolicy(app, 'deny-all', { podSelector: {} });
      addPolicy(app, app.word, {
        podSelector: { matchLabels: { app: `${app.name}x` } },
        ingress: [{ from: fromRole('client') }],
      });
    },
    ({ word, name }) => [word, 'spec.podSelector', `${name}x`],
    HEALS,
  ),
  withClient(
    'request that was blocked long ago, with no command since',
    (app) => addPolicy(app, app.word, { podSelector: {} }),
    ({ word }) => [word, 'ingress'],
    { waitInSeconds: 920 },
  ),
]);
