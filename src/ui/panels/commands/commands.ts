import { faultTargetOf, isPanelInFront } from '../../session/citation.ts';
import { ANY_TARGET } from '../../session/any-target.ts';
import type { TextCode } from '../../kit/i18n.ts';
import { CLOSE_UPS, isArchitectureAlone, openPartOf, tourOf, viewOf, without } from '../../session/canvas.ts';
import { closeOnCanvas, setInside, setView } from '../../session/change-canvas.ts';
import { goTo, previousPlaceOf } from '../../session/places/navigator.ts';
import { openSection, present } from '../../session/places/sections.ts';
import type { Session } from '../../session/session.ts';
import {
  focusWhenMounted,
  openPanel,
  openTable,
  openTerminal,
  showsPrompt,
  unfoldTerminal,
} from '../../session/open-terminal.ts';
import { closeEvidence, openFirstEvidence, openTrace, showMessage } from '../../session/show-evidence.ts';
import { goToLatest } from '../../session/skip.ts';
import { speedStep } from '../../playback/speed.ts';
import type { BottomTab } from '../../session/state.ts';
import { addonPanels } from '../../widgets/addon-registry.ts';
import { closeCard } from '../../session/close-card.ts';

export type CommandGroup = 'do' | 'time' | 'view';

/** Something that a key, the palette or a menu can ask for. */
export interface PageCommand<Id extends string = string> {
  readonly id: Id;
  readonly group: CommandGroup;
  readonly name: TextCode;
  /** As the list of shortcuts shows them. */
  readonly keys: string;
  readonly run: (session: Session) => void;
}

function command<Id extends string>(
  id: Id,
  group: CommandGroup,
  name: TextCode,
  keys: string,
  run: (session: Session) => void,
): PageCommand<Id> {
  return { id, group, name, keys, run };
}

/** On the map, the step keys move through the tour or the layers instead of through time. */
const step = (direction: 1 | -1, size: 'storyStep' | 'hop') => (session: Session) => {
  // A story shows no single messages.
  const stepInTime = () =>
    size === 'hop' && session.playhead.isLive
      ? showMessage(session, direction)
      : session.player.step(direction);
  if (!isArchitectureAlone(session.state) || (size === 'hop' && tourOf(session.state) === null))
    return stepInTime();
  void import('../../architecture/stepping.ts').then(
    ({ stepArchitecture }) => stepArchitecture(session, direction) || stepInTime(),
  );
};

const focusPanel = (tab: BottomTab) => focusWhenMounted(`[role="tabpanel"][aria-labelledby$="-${tab}"]`);

const showTab = (tab: BottomTab) => (session: Session) => {
  openPanel(session, tab);
  focusPanel(tab);
};

const showTable = (resource: string) => (session: Session) => {
  openTable(session, resource);
  focusPanel('resources');
};

/** X on the keyboard: the menu opens for what is selected, in the middle of the map. */
function breakSelected(session: Session): void {
  const part = openPartOf(session.state);
  const target =
    faultTargetOf(session.state) ?? (part === null ? ANY_TARGET : ({ kind: 'part', id: part } as const));
  session.openFaultMenu(target, window.innerWidth / 3, window.innerHeight / 4);
}

/** Esc goes up by one: menu, X-ray, selection, cluster; and the canvas leaves its follow mode. */
function goUp(session: Session): void {
  const { faultMenu, overlay, compare, canvas, selection, allClusters } = session.state;
  if (overlay !== null) session.set({ overlay: null });
  else if (faultMenu !== null) session.set({ faultMenu: null });
  else if (isPanelInFront(session)) session.select(null);
  else if (session.state.replay !== null) session.player.leave();
  else if (closeCard(session)) return;
  else if (compare !== null) session.compare(null);
  else if (canvas.kind === 'decision' || canvas.kind === 'inside') closeOnCanvas(session, canvas.kind);
  else if (selection !== null) session.select(null);
  else if (!allClusters) session.lookFromAfar();
  session.view('leave');
}

/** From the Playground, it returns to the lesson that the user came from. */
function toggleLearn(session: Session): void {
  const previous = previousPlaceOf(session);
  if (session.state.place.kind !== 'playground') openSection(session, 'playground');
  else void goTo(session, previous?.kind === 'lesson' ? previous : { kind: 'learn' });
}

/** All other commands work on a cluster. Present opens one itself. */
const WITHOUT_CLUSTER =
  /^(?:first-page|lessons|playlists|presets|present|mode|blackout|theme|language|settings|shortcuts|palette|up|learn|playground|architecture(?:-tour)?|snapshot)$/;

export const needsCluster = (id: string): boolean => !WITHOUT_CLUSTER.test(id);

const COMMANDS = [
  command('first-pod', 'do', 'shell.runPod', '', (session) => void session.runFirstPod()),
  command(
    'first-page',
    'do',
    'shell.firstPage.open',
    '',
    (session) => void goTo(session, { kind: 'first-page' }),
  ),
  command('undo', 'do', 'shell.undo', 'Ctrl Z', (session) => session.undo()),
  command('redo', 'do', 'shell.redo', 'Ctrl Y', (session) => session.redo()),
  command('break', 'do', 'shell.key.fault', 'X', breakSelected),
  command('heal', 'do', 'shell.healAll', 'B', (session) => void session.act({ kind: 'heal-all' })),
  command('reset', 'do', 'shell.reset', '', (session) => void session.reset()),
  command('presets', 'do', 'shell.presets', '', (session) => session.set({ overlay: 'presets' })),
  command('lessons', 'do', 'lessons.all', 'I', (session) => openSection(session, 'learn')),
  command('playlists', 'do', 'lessons.playlists', '', (session) => session.set({ overlay: 'playlists' })),
  command('share', 'do', 'share.title', '', (session) => session.set({ overlay: 'share' })),
  command('code', 'do', 'share.large', 'Q', (session) => session.set({ overlay: 'code' })),
  command('make-lesson', 'do', 'lessons.make', '', (session) => session.set({ overlay: 'lesson-maker' })),
  command('make-lab', 'do', 'shell.makeLab', '', (session) => session.set({ overlay: 'lab-maker' })),
  command('take-home', 'do', 'shell.takeHome', '', (session) => session.set({ overlay: 'take-home' })),
  command('connect', 'do', 'terminal.title', '', (session) => session.set({ overlay: 'connect' })),
  command('play', 'time', 'shell.key.play', 'Space K', (session) => session.playhead.toggle()),
  command('step-forward', 'time', 'shell.next', 'PgDn N', step(1, 'storyStep')),
  command('step-back', 'time', 'shell.back', 'PgUp', step(-1, 'storyStep')),
  command('hop-forward', 'time', 'transport.messageForward', '→', step(1, 'hop')),
  command('hop-back', 'time', 'transport.messageBack', '←', step(-1, 'hop')),
  command('request-forward', 'time', 'transport.requestForward', 'Shift →', (session) =>
    session.playhead.step(1, 'request'),
  ),
  command('request-back', 'time', 'transport.requestBack', 'Shift ←', (session) =>
    session.playhead.step(-1, 'request'),
  ),
  command('bookmark-back', 'time', 'transport.bookmarkBack', 'J', (session) =>
    session.playhead.toBookmark(-1),
  ),
  command('bookmark-forward', 'time', 'transport.bookmarkForward', 'L', (session) =>
    session.playhead.toBookmark(1),
  ),
  command('mark', 'time', 'transport.mark', 'M', (session) => {
    session.playhead.pause();
    session.set({ overlay: 'mark' });
  }),
  command('go-to', 'time', 'transport.goto', 'G', (session) => session.set({ overlay: 'go-to' })),
  command('home', 'time', 'transport.toStart', 'Home', (session) => session.playhead.home()),
  command('end', 'time', 'transport.toEnd', 'End', (session) => void goToLatest(session)),
  command('live', 'time', 'transport.pace.live.command', '', (session) => session.player.leave()),
  command('slow', 'time', 'transport.slowMotion.command', '', (session) =>
    session.set({ slowMotion: !session.state.slowMotion }),
  ),
  command('slower', 'time', 'transport.pace.slower', '[', (session) =>
    session.playhead.setSpeed(speedStep(session.playhead.speed, -1)),
  ),
  command('faster', 'time', 'transport.pace.faster', ']', (session) =>
    session.playhead.setSpeed(speedStep(session.playhead.speed, 1)),
  ),
  command('mode', 'view', 'shell.key.mode', 'S', toggleLearn),
  command('view', 'view', 'shell.key.view', 'V', (session) =>
    setView(session, viewOf(session.state) === 'cluster' ? 'objects' : 'cluster'),
  ),
  // Users' own keys are saved under these IDs.
  command('depth-1', 'view', 'shell.evidence.close', '1', closeEvidence),
  command('depth-2', 'view', 'shell.evidence.open', '2', openFirstEvidence),
  command('depth-3', 'view', 'shell.evidence.trace', '3', openTrace),
  command('follow', 'view', 'shell.key.follow', 'F', (session) => session.view('follow')),
  command('zoom-in', 'view', 'shell.zoomIn', '+', (session) => session.view('zoom-in')),
  command('zoom-out', 'view', 'shell.zoomOut', '−', (session) => session.view('zoom-out')),
  command('fit', 'view', 'shell.fit', '0', (session) => session.view('fit')),
  command('arrange', 'view', 'canvas.arrange', '', (session) =>
    session.set({ overlay: 'arrange', canvas: without(session.state.canvas, ...CLOSE_UPS) }),
  ),
  command('as-given', 'view', 'canvas.arrange.given', '', (session) => session.arrange({})),
  command('filter', 'view', 'shell.key.filter', '/', (session) =>
    session.set({
      podFilter: session.state.podFilter ?? '',
      canvas: without(session.state.canvas, 'inside'),
    }),
  ),
  command('terminal', 'view', 'shell.tab.terminal', 'T', (session) => {
    if (session.state.presenting === null) openTerminal(session);
    else if (showsPrompt(session.state)) focusWhenMounted('[data-prompt] input');
    else unfoldTerminal(session);
  }),
  command('manifest', 'view', 'shell.tab.manifest', 'Y', (session) => {
    openPanel(session, 'manifest');
    focusWhenMounted('.cm-content');
  }),
  command('pods', 'view', 'shell.tab.pods', '', showTable('pods')),
  command('nodes', 'view', 'shell.tab.nodes', '', showTable('nodes')),
  command('resources', 'view', 'shell.tab.resources', '', showTab('resources')),
  command('browser', 'view', 'shell.tab.browser', '', showTab('browser')),
  command('terminal-2', 'view', 'shell.tab.terminal-2', '', showTab('terminal-2')),
  command('events', 'view', 'shell.tab.events', '', showTab('events')),
  command('faults', 'view', 'shell.tab.faults', '', showTab('faults')),
  command('outage', 'view', 'shell.outage', '', (session) => setInside(session, { part: 'outage' })),
  command('present', 'view', 'shell.present', 'P', present),
  command('blackout', 'view', 'shell.blackout', '.', (session) => session.set({ overlay: 'black' })),
  command('theme', 'view', 'shell.theme', '', (session) =>
    session.set({ theme: session.state.theme === 'dark' ? 'light' : 'dark' }),
  ),
  command('language', 'view', 'shell.language', '', (session) =>
    session.set({ locale: session.state.locale === 'en' ? 'zh-CN' : 'en' }),
  ),
  command('settings', 'view', 'shell.settings', '', (session) => session.set({ overlay: 'settings' })),
  command('shortcuts', 'view', 'shell.shortcuts', '?', (session) => session.set({ overlay: 'shortcuts' })),
  command('palette', 'view', 'shell.search', 'Ctrl K', (session) => session.set({ overlay: 'palette' })),
  command('up', 'view', 'shell.key.esc', 'Esc', goUp),
];

export type PageCommandId = (typeof COMMANDS)[number]['id'];

/** Every command of the page, in the order of the palette. */
export const pageCommands: readonly PageCommand[] = COMMANDS;

/** What the palette lists: the page's commands and, before Faults as in the tab row, the add-ons' panels. */
export function paletteCommands(): readonly PageCommand[] {
  const ofAddons = addonPanels()
    .filter(({ opensWhenMissing }) => opensWhenMissing === true)
    .map(({ id, label }) => command(`panel-${id}`, 'view', label, '', showTab(id)));
  return pageCommands.flatMap((each) => (each.id === 'faults' ? [...ofAddons, each] : [each]));
}
