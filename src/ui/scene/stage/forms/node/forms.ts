import type { FormName } from '../../../../../protocol/step-view.ts';
import type { Form } from '../form.ts';
import { configForm } from './config.ts';
import { processesForm } from './processes.ts';
import { pullForm } from './pull.ts';
import { securityForm } from './security.ts';
import { staticForm } from './static-pods.ts';
import { streamForm } from './stream.ts';

export const NODE_FORMS = {
  processes: (reading) => securityForm(reading) ?? processesForm(reading),
  config: configForm,
  stream: streamForm,
  static: staticForm,
  pull: pullForm,
} satisfies Partial<Record<FormName, Form>>;
