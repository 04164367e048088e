import type { FormName } from '../../../../../protocol/step-view.ts';
import type { Form } from '../form.ts';
import { endpointsForm } from './endpoints/form.ts';
import { gatewayForm } from './gateway/form.ts';
import { keepaliveForm } from './keepalive/form.ts';
import { portsForm } from './ports/form.ts';
import { resolverForm } from './resolver/form.ts';

export const NETWORK_FORMS = {
  endpoints: endpointsForm,
  ports: portsForm,
  keepalive: keepaliveForm,
  resolver: resolverForm,
  gateway: gatewayForm,
} satisfies Partial<Record<FormName, Form>>;
