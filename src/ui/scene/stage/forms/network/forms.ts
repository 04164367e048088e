import type { FormName } from '../../../../../protocol/step-view.ts';
import type { Form } from '../form.ts';
import { endpointsForm } from './endpoints.ts';
import { gatewayForm } from './gateway.ts';
import { keepaliveForm } from './keepalive.ts';
import { portsForm } from './ports.ts';
import { resolverForm } from './resolver.ts';

export const NETWORK_FORMS = {
  endpoints: endpointsForm,
  ports: portsForm,
  keepalive: keepaliveForm,
  resolver: resolverForm,
  gateway: gatewayForm,
} satisfies Partial<Record<FormName, Form>>;
