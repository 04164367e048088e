import type { FormName } from '../../../../../protocol/step-view.ts';
import type { Form } from '../form.ts';
import { configForm } from './config/form.ts';
import { processesForm } from './processes/form.ts';
import { pullForm } from './pull/form.ts';
import { securityForm } from './processes/security.ts';
import { staticForm } from './static/form.ts';
import { streamForm } from './stream/form.ts';

export const NODE_FORMS = {
  processes: (reading) => securityForm(reading) ?? processesForm(reading),
  config: configForm,
  stream: streamForm,
  static: staticForm,
  pull: pullForm,
} satisfies Partial<Record<FormName, Form>>;
