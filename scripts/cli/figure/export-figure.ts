/** Checks that a figure gives away no credential, and writes its link with the files that its commands read. */
import { SessionHost } from '../../../src/host/worker/session-host.ts';
import type { JournalEntry } from '../../../src/protocol/action.ts';
import { EMPTY_SURVEY, type RunSurvey, type SurveyRequest } from '../../../src/protocol/run-survey.ts';
import { formatRunLink } from '../../../src/ui/storage/link/run-link.ts';
import { exportRun, needsSurvey, type RunExport } from '../../../src/ui/storage/privacy/export-run.ts';
import { InputError } from './failure.ts';
import { type FigureRequest, withinLinkLimits } from './request.ts';

function surveyOf(request: SurveyRequest): RunSurvey {
  let survey = EMPTY_SURVEY;
  const host = new SessionHost((update) => {
    if (update.kind === 'survey') ({ survey } = update);
    if (update.kind === 'refused') throw new Error(update.message);
  });
  if (needsSurvey(request.record.journal)) host.handle({ kind: 'survey', id: 1, ...request });
  return survey;
}

function refuseCredentials({ credentials }: RunExport): void {
  const names = credentials.flatMap(({ name, isReplaced }) => (isReplaced ? name : []));
  if (names.length === 0) return;
  const flags = names.map(
    (name) => `--allow-credential ${/^[\w./-]+$/.test(name) ? name : JSON.stringify(name)}`,
  );
  throw new InputError(
    `The figure would publish the credentials in: ${names.join(', ')}. Nothing was written.\n` +
      `If their values are made up, add: ${flags.join(' ')}`,
  );
}

/** `journal` is what was played. Returns the link, if the figure has one. */
export function exportFigure(
  { run, site, named, ignored, allowed, published }: FigureRequest,
  journal: readonly JournalEntry[],
  untilUs: number,
): string | undefined {
  const record = { version: 1, preset: run.preset, seed: run.seed, journal } as const;
  const survey = surveyOf({ record, untilUs });
  const exported = exportRun(
    { record, survey, published, ignoredPaths: ignored },
    { files: site === undefined ? [] : named, credentials: allowed },
  );
  refuseCredentials(exported);
  if (site === undefined) return undefined;
  const left = exported.files.filter(
    ({ path, use, sizeInBytes }) => use === 'unread' && sizeInBytes > 0 && !named.includes(path),
  );
  const omitted = Object.fromEntries(left.map(({ path, sizeInBytes }) => [path, sizeInBytes]));
  const files = Object.fromEntries(
    Object.entries(run.files).filter(([name]) => !Object.hasOwn(omitted, name)),
  );
  // A link to an English figure opens in the reader's language.
  const locale = run.locale === 'en' ? undefined : run.locale;
  return `${site.href}#${withinLinkLimits(() => formatRunLink({ ...run, files, omitted, locale }))}`;
}
