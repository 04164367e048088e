/** Reads what to draw from the flags of the command, or from the options of a marked block. */
import { figureFileName } from '../../../src/ui/figure/markdown.ts';
import { type Look, THEMES } from '../../../src/ui/figure/svg-document.ts';
import { translatorFor } from '../../../src/ui/kit/i18n.ts';
import {
  checkCommandCount,
  readRunParameters,
  type RunLink,
  type RunParameters,
} from '../../../src/ui/storage/link/run-link.ts';
import { UnreadableLinkError } from '../../../src/ui/storage/link/unreadable-link-error.ts';
import { InputError } from './failure.ts';
import type { GivenFiles } from './files.ts';

const FORMATS = ['path', 'step', 'animation', 'mermaid'] as const;

export const OPTION_NAMES = ['out', 'format', 'step', 'preset', 'seed', 'theme', 'lang', 'site'] as const;

export type Options = { readonly [Name in (typeof OPTION_NAMES)[number]]?: string | undefined };

export interface FigureRequest extends Look, Omit<GivenFiles, 'files'> {
  readonly run: RunLink;
  readonly format: (typeof FORMATS)[number];
  /** A Mermaid diagram needs no file. */
  readonly out: string | undefined;
  /** Undefined if the figure gets no link. */
  readonly site: URL | undefined;
  /** The files and Secrets whose credentials may be in the figure and its link. */
  readonly allowed: readonly string[];
  /** Text that the figure's readers see anyway. */
  readonly published: readonly string[];
}

function oneOf<const T extends string>(name: string, value: string, choices: readonly T[]): T {
  const choice = choices.find((one) => one === value);
  if (choice === undefined) throw new InputError(`The ${name} is "${value}". Use ${choices.join(', ')}.`);
  return choice;
}

function siteOf(site: string): URL {
  const url = URL.canParse(site) ? new URL(site) : undefined;
  if (url === undefined || !/^https?:$/.test(url.protocol))
    throw new InputError(
      `The site is "${site}". Give an address that starts with https:// or http://, or none.`,
    );
  url.hash = '';
  return url;
}

/** For work that throws an UnreadableLinkError if the run is too large for a link. */
export function withinLinkLimits<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof UnreadableLinkError)) throw error;
    throw new InputError(
      `${translatorFor('en').say(error.text)} To draw it without a link, set the site to none.`,
    );
  }
}

const LOCAL_HOST = /^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;

/** Undefined unless a link works only on a computer that serves the page itself. */
export function localLinkNote(requests: readonly FigureRequest[]): string | undefined {
  const local = requests.flatMap(({ site }) => site ?? []).find(({ hostname }) => LOCAL_HOST.test(hostname));
  return (
    local &&
    `Links lead to ${local.origin}, so they work only for readers who run kube-orrery themselves. ` +
      'Set --site to the address of a published copy, or to none.'
  );
}

function formatOf(given: string | undefined, step: number | undefined): FigureRequest['format'] {
  const format = oneOf('format', given ?? (step === undefined ? 'path' : 'step'), FORMATS);
  if (format === 'step' && step === undefined) throw new InputError('The format step needs a step number.');
  if (format !== 'step' && step !== undefined)
    throw new InputError(`The format ${format} takes no step number.`);
  return format;
}

export function requestOf(
  options: Options,
  commands: RunParameters['commands'],
  { files, ...given }: GivenFiles,
  privacy: Pick<FigureRequest, 'allowed' | 'published'>,
): FigureRequest {
  const { theme = 'auto', site = 'none' } = options;
  const run = readRunParameters({ ...options, commands, files });
  const format = formatOf(options.format, run.step);
  const suffix = format === 'animation' ? 'animated' : String(run.step ?? '');
  const out =
    options.out ?? (format === 'mermaid' ? undefined : figureFileName(run.commands.at(-1) ?? '', suffix));
  const extension = format === 'mermaid' ? '.mmd' : '.svg';
  if (out?.toLowerCase().endsWith(extension) === false)
    throw new InputError(`The format ${format} is written to a ${extension} file, not to "${out}".`);
  if (site !== 'none') withinLinkLimits(() => checkCommandCount(run.commands.length));
  return {
    ...given,
    ...privacy,
    run,
    format,
    out,
    theme: oneOf('theme', theme, THEMES),
    site: site === 'none' ? undefined : siteOf(site),
  };
}
