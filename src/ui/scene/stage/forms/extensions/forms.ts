import type { FormName } from '../../../../../protocol/step-view.ts';
import type { Form } from '../form.ts';
import { controllerForm } from './controller/form.ts';
import { targetsForm } from '../observability/targets/form.ts';

export const EXTENSIONS_FORMS = {
  controller: controllerForm,
  targets: targetsForm,
} satisfies Partial<Record<FormName, Form>>;
