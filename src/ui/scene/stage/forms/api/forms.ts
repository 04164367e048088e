import type { FormName } from '../../../../../protocol/step-view.ts';
import type { Form } from '../form.ts';
import { gatesForm } from '../gates/drawing.ts';
import { accessForm } from './access.ts';
import { admissionForm } from './admission.ts';
import { conflictForm } from './conflict.ts';
import { finalizersForm } from './finalizers.ts';
import { kindsForm } from './kinds.ts';
import { quotaForm } from './quota.ts';
import { watchesForm } from './watches.ts';

export const API_FORMS = {
  conflict: conflictForm,
  access: accessForm,
  quota: quotaForm,
  watches: watchesForm,
  finalizers: finalizersForm,
  kinds: kindsForm,
  admission: admissionForm,
  gate: gatesForm,
} satisfies Partial<Record<FormName, Form>>;
