import type { FormName } from '../../../../../protocol/step-view.ts';
import type { Form } from '../form.ts';
import { raftForm } from './raft/form.ts';
import { componentsForm } from './components/form.ts';

export const CONTROL_PLANE_FORMS = { components: componentsForm, raft: raftForm } satisfies Partial<
  Record<FormName, Form>
>;
