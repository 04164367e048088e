/** The one way in which a run's actions leave the page: in a link, a file, a figure, a hand-in, a lab or a lesson. */
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import { utf8Size } from '../../../base/encoding/utf8.ts';
import type { Action, JournalEntry } from '../../../protocol/action.ts';
import { versionOf } from '../../../protocol/editable-files.ts';
import type { RunSurvey, SurveyRequest } from '../../../protocol/run-survey.ts';
import { isLabSession, relativeToHome, UPLOAD } from '../../../protocol/terminal.ts';
import { mapStrings, mapTexts, stringsIn, textsOf, type UserText } from './action-texts.ts';
import { type Credential, credentialsOf, type CredentialSource } from './credentials.ts';
import { Placeholders } from './placeholders.ts';
import { hasEnvSyntax, isArchive, isParsed, ignoreRulesOf, privateReasonOf } from './private-files.ts';
import { Vocabulary } from './vocabulary.ts';

export interface SurveyedRun {
  readonly record: SurveyRequest['record'];
  readonly survey: RunSurvey;
  /** Plain data that the recipient has anyway, such as the lesson or lab. Nothing in it is private. */
  readonly published?: unknown;
  /** The files that a `.gitignore` outside the run excludes. */
  readonly ignoredPaths?: readonly string[];
}

/** What the user has asked for in this export. */
export interface ExportChoices {
  /** The paths of files to include although no command has read them. */
  readonly files: readonly string[];
  /** The names of the sources whose real values may leave. */
  readonly credentials: readonly string[];
}

export const NO_CHOICES: ExportChoices = { files: [], credentials: [] };

export interface ExportedFile {
  readonly path: string;
  /** The page never had the contents of an `absent` file. */
  readonly use: 'read' | 'written' | 'unread' | 'absent';
  readonly sizeInBytes: number;
}

export interface ExportedSource extends CredentialSource {
  /** False once all its values may leave, even if that is through another source. */
  readonly isReplaced: boolean;
}

export interface RunExport {
  /** It has an action for each of the run's, at the same time. */
  readonly record: SurveyRequest['record'];
  /** For whatever else the export says about the run, such as bookmarks or a lab's checks. */
  readonly redact: <T>(data: T) => T;
  readonly files: readonly ExportedFile[];
  readonly credentials: readonly ExportedSource[];
  /** The run has placeholders, so its replay is not quite the user's. */
  readonly hasPlaceholders: boolean;
}

type Upload = Extract<Action, { kind: 'kubectl' }>;

const USE_RANKS: readonly ExportedFile['use'][] = ['absent', 'unread', 'written', 'read'];

const isOpened = (action: Action): action is Upload =>
  action.kind === 'kubectl' && action.line === UPLOAD && !action.isTyped;

const isSetup = (action: Action): boolean => 'session' in action && isLabSession(action.session);

/** False if a survey could find nothing, which spares most exports a replay. */
export function needsSurvey(journal: readonly JournalEntry[]): boolean {
  return journal.some(
    ({ action, atUs }) =>
      isOpened(action) ||
      textsOf(action, atUs).some(
        ({ text, path }) =>
          /secret|helm|\.env\b|token|password|login|private key/i.test(text) ||
          (path !== undefined && privateReasonOf(path, text, false) !== undefined),
      ),
  );
}

const reviewOf = memoizeByIdentity(
  ({ record: { journal }, survey, ignoredPaths = [], ...run }: SurveyedRun) => {
    const texts = journal.flatMap(({ action, atUs }) => (isSetup(action) ? [] : textsOf(action, atUs)));
    const published = stringsIn([run.published, journal.filter(({ action }) => isSetup(action))]);
    const isIgnoredHere = ignoreRulesOf(texts);
    const isIgnored = (path: string) => ignoredPaths.includes(path) || isIgnoredHere(path);
    const reasonOf = (path: string, text: string) => privateReasonOf(path, text, isIgnored(path));
    const terms = [...survey.terms, ...texts.flatMap(({ path }) => path ?? [])];
    const vocabulary = new Vocabulary(terms);
    const openedPaths = journal.flatMap(({ action }) =>
      isOpened(action) ? Object.keys(action.files ?? {}) : [],
    );
    const [opened, read] = [new Set(openedPaths.map(relativeToHome)), new Set(survey.readVersions)];
    const used = texts.filter(
      ({ path, text }) => path === undefined || !opened.has(path) || read.has(versionOf(text)),
    );
    const isPublic = ({ path, text }: UserText) => path === undefined || reasonOf(path, text) === undefined;
    let publicWords: Vocabulary | undefined;
    return {
      texts,
      reasonOf,
      usedPaths: new Set(used.map(({ path }) => path)),
      // What the export's other texts say is no secret in a private file either.
      publicWords: () =>
        (publicWords ??= new Vocabulary([...terms, ...used.filter(isPublic).map(({ text }) => text)])),
      credentials: credentialsOf({ texts, published, survey, reasonOf, vocabulary }),
      published: new Set(published),
      read,
      opened,
    };
  },
);

class Exporter {
  readonly #review: ReturnType<typeof reviewOf>;
  readonly #choices: ExportChoices;
  readonly #placeholders: Placeholders;
  readonly #files = new Map<string, ExportedFile>();
  /** The private files that lose more than their credentials, or would unless they were allowed. */
  readonly #privateSources = new Map<string, CredentialSource>();

  constructor(run: SurveyedRun, choices: ExportChoices) {
    this.#review = reviewOf(run);
    this.#choices = choices;
    const { publicWords, texts, opened, usedPaths } = this.#review;
    const isLeftOut = ({ name }: CredentialSource) =>
      opened.has(name) && !usedPaths.has(name) && !choices.files.includes(name);
    // Such as `DRIVER=express`: its file stays behind, or an ordinary file has the word too.
    const isSetting = ({ isOrdinary, sources, value }: Credential) =>
      isOrdinary &&
      sources.every((source) => isLeftOut(source) || (source.kind === 'env' && publicWords().knows(value)));
    const credentials = this.#review.credentials.filter((credential) => !isSetting(credential));
    const isAllowed = (credential: Credential) => this.#isAllowed(credential);
    const all = texts.map(({ text }) => text);
    this.#placeholders = new Placeholders(credentials, isAllowed, publicWords, all);
  }

  export(record: SurveyedRun['record']): RunExport {
    const journal = record.journal.map(({ atUs, action }) => ({ atUs, action: this.#actionOf(action) }));
    const credentials = this.#sources;
    return {
      record: { ...record, journal },
      redact: (data) => mapStrings(data, (text) => this.#placeholders.inText(text)),
      files: [...this.#files.values()].toSorted((a, b) => (a.path < b.path ? -1 : 1)),
      credentials,
      hasPlaceholders: credentials.some(({ isReplaced }) => isReplaced),
    };
  }

  get #sources(): readonly ExportedSource[] {
    const sources = new Map<string, ExportedSource>();
    const add = (source: CredentialSource, isReplaced: boolean) =>
      sources.set(source.name, {
        ...source,
        isReplaced: isReplaced || sources.get(source.name)?.isReplaced === true,
      });
    for (const source of this.#privateSources.values())
      add(source, !this.#choices.credentials.includes(source.name));
    for (const credential of this.#placeholders.met)
      for (const source of credential.sources) add(source, !this.#isAllowed(credential));
    return [...sources.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1));
  }

  #isAllowed({ sources }: Credential): boolean {
    return sources.some(({ name }) => this.#choices.credentials.includes(name));
  }

  #actionOf(action: Action): Action {
    if (isSetup(action)) return action;
    const kept = isOpened(action) ? this.#withoutUnread(action) : action;
    return mapTexts(kept, (text, path) => {
      if (path === undefined) return this.#placeholders.inText(text);
      if (!isOpened(action) && path !== '-') this.#list(path, 'written', utf8Size(text));
      return this.#fileOf(path, text);
    });
  }

  #withoutUnread(action: Upload): Upload {
    const { read, published } = this.#review;
    const omitted = new Map(Object.entries(action.omitted ?? {}));
    const files = Object.entries(action.files ?? {}).map(([name, text]) => {
      const path = relativeToHome(name);
      const isRead = read.has(versionOf(text)) || published.has(text);
      const use = omitted.has(name) ? 'absent' : isRead && text !== '' ? 'read' : 'unread';
      const sizeInBytes = omitted.get(name) ?? utf8Size(text);
      this.#list(path, use, sizeInBytes);
      if (use !== 'unread' || text === '' || this.#choices.files.includes(path)) return [name, text] as const;
      omitted.set(name, sizeInBytes);
      return [name, ''] as const;
    });
    return {
      ...action,
      ...(action.files && { files: Object.fromEntries(files) }),
      ...(omitted.size > 0 && { omitted: Object.fromEntries(omitted) }),
    };
  }

  #list(path: string, use: ExportedFile['use'], sizeInBytes: number): void {
    const rank = USE_RANKS.indexOf(this.#files.get(path)?.use ?? 'absent');
    if (USE_RANKS.indexOf(use) >= rank) this.#files.set(path, { path, use, sizeInBytes });
  }

  #fileOf(path: string, text: string): string {
    const { reasonOf, published, opened } = this.#review;
    const replaced = isArchive(path) ? text : this.#placeholders.inFile(text);
    const kind = published.has(text) ? undefined : reasonOf(path, text);
    // The user may have edited a kubeconfig or a key that the simulation has made.
    const isSimulated = (kind === 'kubeconfig' || kind === 'key') && !opened.has(path);
    if (kind === undefined || isSimulated) return replaced;
    const scrubbed = this.#scrub(path, replaced, kind === 'env' || hasEnvSyntax(text));
    if (scrubbed !== replaced) this.#privateSources.set(path, { name: path, kind });
    return this.#choices.credentials.includes(path) ? replaced : scrubbed;
  }

  #scrub(path: string, text: string, isEnvFile: boolean): string {
    if (isEnvFile || isParsed(path, text)) return this.#placeholders.inParsedFile(text, isEnvFile);
    if (/^\s*(?:redacted-\d+\s*)?$/.test(text)) return text;
    // The size of an image decides how long it takes to load.
    const isOneLine = !text.trim().includes('\n');
    const placeholder = this.#placeholders.of(text.trim());
    return isOneLine ? text.replace(text.trim(), placeholder) : `${placeholder.padEnd(utf8Size(text) - 1)}\n`;
  }
}

/** Leaves out the files that nothing has read, and replaces credentials, except for what the user has chosen. */
export const exportRun = (run: SurveyedRun, choices = NO_CHOICES): RunExport =>
  new Exporter(run, choices).export(run.record);
