import type { FormName } from '../../../../../protocol/step-view.ts';
import type { Form } from '../form.ts';
import { budgetForm } from './budget/form.ts';
import { placementForm } from './placement/form.ts';

export const SCHEDULING_FORMS = {
  placement: placementForm,
  budget: budgetForm,
} satisfies Partial<Record<FormName, Form>>;
