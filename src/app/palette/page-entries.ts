/** The palette's entries for commands, components, tables and other clusters. */
import type { Resource } from '../../kube/kinds/kinds.ts';
import { RUNTIMES } from '../../protocol/presets.ts';
import type { RosterEntry } from '../../protocol/update.ts';
import type { Locale, TextCode } from '../../ui/kit/i18n.ts';
import { lessonPageUrl, manualUrl, openSitePage } from '../../ui/kit/site-pages.ts';
import { openArchitecture } from '../../ui/architecture/open-architecture.ts';
import { tryLessonByHand } from '../../ui/lesson-state/lesson-lifecycle.ts';
import { setInside, setView } from '../../ui/session/change-canvas.ts';
import { openPanel } from '../../ui/session/open-terminal.ts';
import type { PageCommand } from '../../ui/panels/commands/commands.ts';
import { presetVariantsOf } from '../../ui/panels/presets/choices.ts';
import { addOnTextCode, installablesOf } from '../../ui/panels/presets/installable.ts';
import { openPreset } from '../../ui/session/places/open-cluster.ts';
import { openSection } from '../../ui/session/places/sections.ts';
import { nextMachineName } from '../../ui/widgets/objects/node-machines.ts';
import { type Localized, TRANSLATORS } from '../../ui/search/search-index.ts';
import { runTypedCommand } from '../../ui/panels/terminal/run-typed-command.ts';
import type { Entry } from './entry.ts';
import { openSnapshot } from '../../ui/session/snapshot-request.ts';

const optionalText =
  (code: string): Localized =>
  (t) =>
    t.has(code) ? t.say({ code }) : '';

export function commandEntry({ id, name, keys, run }: Omit<PageCommand, 'group'>): Entry {
  return {
    type: 'command',
    id,
    title: (t) => t(name),
    keywords: optionalText(`search.also.${id}`),
    keys,
    run,
  };
}

/** Commands that have no key: each names one destination, where the keys toggle between two. */
export function searchOnlyCommands(roster: readonly RosterEntry[]): readonly Entry[] {
  const entry = (id: string, name: TextCode, run: Entry['run']) => commandEntry({ id, name, keys: '', run });
  const machine = nextMachineName(roster);
  return [
    entry('playground', 'search.playground', (session) => openSection(session, 'playground')),
    entry('learn', 'search.learn', (session) => openSection(session, 'learn')),
    entry('copy-lesson', 'search.copyLesson', (session) => void tryLessonByHand(session)),
    entry('objects', 'search.objects', (session) => setView(session, 'objects')),
    entry('architecture', 'search.architecture', (session) => void openArchitecture(session)),
    entry(
      'architecture-tour',
      'search.architecture-tour',
      (session) => void openArchitecture(session, { tour: true }),
    ),
    entry('snapshot', 'shell.snapshot', () => openSnapshot()),
    entry('cluster', 'search.cluster', (session) => setView(session, 'cluster')),
    ...(machine === undefined
      ? []
      : [
          entry(
            'add-node',
            'search.addNode',
            (session) => void session.act({ kind: 'add-machine', machine }),
          ),
        ]),
  ];
}

/** The manual and the lessons' pages, if this copy has them. */
export function sitePageEntries(locale: Locale): readonly Entry[] {
  const entry = (id: string, name: TextCode, url: string | undefined) =>
    url === undefined ? [] : [commandEntry({ id, name, keys: '', run: () => openSitePage(url) })];
  return [
    ...entry('manual', 'search.manual', manualUrl(locale)),
    ...entry('lesson-pages', 'search.lesson-pages', lessonPageUrl(locale)),
  ];
}

export function componentEntries(roster: readonly RosterEntry[]): readonly Entry[] {
  return roster
    .filter(({ kind }) => kind !== 'process')
    .map(({ id, kind, title, machine }) => ({
      type: 'component',
      id,
      icon: kind,
      title: () => (title === machine ? kind : title),
      detail: () => machine,
      keywords: () => `${id} ${kind} ${machine}`,
      run: (session) => setInside(session, { part: id }),
    }));
}

export function kindEntries(listed: ReadonlyMap<string, Resource>): readonly Entry[] {
  return [...listed].map(([name, { kind, plural, shortNames = [] }]) => ({
    type: 'kind',
    id: name,
    icon: kind,
    title: (t) => t('search.kind', { plural }),
    keywords: () => [kind, ...shortNames].join(' '),
    run: (session) => {
      session.set({ tableResource: name });
      openPanel(session, 'resources');
    },
  }));
}

/** What this cluster lacks. An add-on is installed in place if it can be; otherwise another cluster opens. */
export function presetEntries(world: string, hasObject: (key: string) => boolean): readonly Entry[] {
  const installables = installablesOf(hasObject);
  const installs = installables
    .filter(({ verb }) => verb === 'apply')
    .map(
      ({ addOn, line }): Entry => ({
        type: 'preset',
        id: addOn,
        title: (t) => t('shell.running.apply', { name: t(addOnTextCode(addOn)) }),
        detail: (t) => t(addOnTextCode(addOn, '.why')),
        keywords: (t) => `${t(addOnTextCode(addOn, '.also'))} ${t('search.preset.also')}`,
        run: (session) => runTypedCommand(session, line),
      }),
    );
  const variants = new Map(TRANSLATORS.map((t) => [t.locale, presetVariantsOf(t, world)]));
  const others = (variants.get('en') ?? []).flatMap((variant, i): readonly Entry[] => {
    if (installables.some(({ addOn }) => addOn === variant.id)) return [];
    const inLocale = ({ locale }: Parameters<Localized>[0]) => variants.get(locale)?.[i] ?? variant;
    const title = variant.isAddOn ? 'search.preset.addOn' : 'search.preset.size';
    // A runtime is chosen, not added: "add node" must not find "A different one on each node".
    const canBeAdded = variant.isAddOn && !RUNTIMES.some((runtime) => runtime === variant.id);
    return [
      {
        type: 'preset',
        id: variant.id,
        title: (t) => t(title, { name: inLocale(t).name }),
        detail: (t) => inLocale(t).why,
        keywords: (t) => [...inLocale(t).also, canBeAdded ? t('search.preset.also') : ''].join(' '),
        run: (session) => void openPreset(session, variant.world),
      },
    ];
  });
  return [...installs, ...others];
}

export function clusterEntries(clusters: readonly string[]): readonly Entry[] {
  return clusters.map((name) => ({
    type: 'command',
    id: `cluster/${name}`,
    title: (t) => t('canvas.clusters.lookInto', { name }),
    keywords: (t) => t('canvas.clusters.label'),
    run: (session) => session.lookInto(name),
  }));
}
