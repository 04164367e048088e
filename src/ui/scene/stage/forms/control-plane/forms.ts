import type { FormName } from '../../../../../protocol/step-view.ts';
import type { Form } from '../form.ts';

export const CONTROL_PLANE_FORMS = {} satisfies Partial<Record<FormName, Form>>;
