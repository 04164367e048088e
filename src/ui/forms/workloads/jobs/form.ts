import { defineForm } from '../../declare.ts';
import { declaration } from './declaration.ts';
import { cronJobForm } from './cron-job.ts';
import { jobForm } from './job.ts';

export const jobsForm = defineForm(declaration, (reading) =>
  (reading.key.startsWith('cronjobs.') ? cronJobForm : jobForm)(reading),
);
