import type { FormName } from '../../../../../protocol/step-view.ts';
import type { Form } from '../form.ts';
import { cronJobForm } from './jobs/cron-job.ts';
import { jobForm } from './jobs/job.ts';
import { ordinalsForm } from './ordinals/form.ts';
import { ownersForm } from './owners/form.ts';
import { releaseForm } from './release/form.ts';
import { terminationForm } from './termination/form.ts';

export const WORKLOADS_FORMS = {
  jobs: (reading) => (reading.key.startsWith('cronjobs.') ? cronJobForm : jobForm)(reading),
  ordinals: ordinalsForm,
  owners: ownersForm,
  release: releaseForm,
  termination: terminationForm,
} satisfies Partial<Record<FormName, Form>>;
