import type { FormName } from '../../../../../protocol/step-view.ts';
import type { Form } from '../form.ts';
import { cronJobForm } from './cron-job.ts';
import { jobForm } from './job.ts';
import { ordinalsForm } from './ordinals.ts';
import { ownersForm } from './owners.ts';
import { releaseForm } from './release.ts';
import { terminationForm } from './termination.ts';

export const WORKLOADS_FORMS = {
  jobs: (reading) => (reading.key.startsWith('cronjobs.') ? cronJobForm : jobForm)(reading),
  ordinals: ordinalsForm,
  owners: ownersForm,
  release: releaseForm,
  termination: terminationForm,
} satisfies Partial<Record<FormName, Form>>;
