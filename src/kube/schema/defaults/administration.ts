/** Models the defaults of RuntimeClasses, APIServices and webhook configurations. */
import type { KubeObject } from '../../json/value.ts';
import { alter, alterEach, fill } from './fill.ts';
import { storedResourceList } from './pod.ts';

export const runtimeClassDefaults = (object: KubeObject): KubeObject =>
  alter(object, 'overhead', (overhead: object) => alter(overhead, 'podFixed', storedResourceList));

const HTTPS = { port: 443 };

export function apiServiceDefaults(object: KubeObject): KubeObject {
  return alter(object, 'spec', (spec: object) =>
    alter(spec, 'service', (service: object) => fill(service, HTTPS)),
  );
}

const WEBHOOK = {
  failurePolicy: 'Fail',
  matchPolicy: 'Equivalent',
  namespaceSelector: {},
  objectSelector: {},
  timeoutSeconds: 10,
};

function webhookDefaults(webhook: object): object {
  const out = alter(fill(webhook, WEBHOOK), 'clientConfig', (config: object) =>
    alter(config, 'service', (service: object) => fill(service, HTTPS)),
  );
  return alterEach(out, 'rules', (rule: object) => fill(rule, { scope: '*' }));
}

const MATCH = { matchPolicy: 'Equivalent', namespaceSelector: {}, objectSelector: {} };

function matchDefaults(match: object): object {
  const everywhere = (rule: object) => fill(rule, { scope: '*' });
  const out = alterEach(fill(match, MATCH), 'resourceRules', everywhere);
  return alterEach(out, 'excludeResourceRules', everywhere);
}

export const admissionPolicyDefaults = (object: KubeObject): KubeObject =>
  alter(object, 'spec', (spec: object) =>
    alter(fill(spec, { failurePolicy: 'Fail' }), 'matchConstraints', matchDefaults),
  );

export const policyBindingDefaults = (object: KubeObject): KubeObject =>
  alter(object, 'spec', (spec: object) => alter(spec, 'matchResources', matchDefaults));

export const validatingWebhookDefaults = (object: KubeObject): KubeObject =>
  alterEach(object, 'webhooks', webhookDefaults);

export const mutatingWebhookDefaults = (object: KubeObject): KubeObject =>
  alterEach(object, 'webhooks', (webhook: object) =>
    fill(webhookDefaults(webhook), { reinvocationPolicy: 'Never' }),
  );
