import type { FormName } from '../../../../../protocol/step-view.ts';
import type { Form } from '../form.ts';
import { gatesForm } from './gate/form.ts';
import { accessForm } from './access/form.ts';
import { admissionForm } from './admission/form.ts';
import { conflictForm } from './conflict/form.ts';
import { finalizersForm } from './finalizers/form.ts';
import { kindsForm } from './kinds/form.ts';
import { quotaForm } from './quota/form.ts';
import { watchesForm } from './watches/form.ts';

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
