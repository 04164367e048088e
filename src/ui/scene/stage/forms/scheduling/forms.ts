import type { FormName } from '../../../../../protocol/step-view.ts';
import type { Form } from '../form.ts';

export const SCHEDULING_FORMS = {} satisfies Partial<Record<FormName, Form>>;
