import type { FormName } from '../../../../../protocol/step-view.ts';
import type { Form } from '../form.ts';

export const NETWORK_FORMS = {} satisfies Partial<Record<FormName, Form>>;
