import type { StoreApi } from 'zustand/vanilla';
import type { Chain } from '../../diagnosis/chain.ts';
import type { CANVAS_VIEWS, MAP_LAYERS } from '../../protocol/step-view.ts';
import type { Action, JournalEntry } from '../../protocol/action.ts';
import type { ChartPicture } from '../../protocol/view-state.ts';
import type { Evidence } from '../../protocol/evidence.ts';
import type { FaultImpactRow } from '../../protocol/fault.ts';
import type { EventId } from '../../protocol/ids.ts';
import type {
  BranchInfo,
  EventDetail,
  LinkEntry,
  ReplayProgress,
  RosterEntry,
} from '../../protocol/update.ts';
import { type CardArrangement, DEFAULT_ARRANGEMENT } from '../storage/card-arrangement.ts';
import type { UserBookmark } from '../storage/user-bookmark.ts';
import type { PauseCondition } from '../playback/pause-conditions.ts';
import type { StorySource, StoryStep } from '../narration/story-step.ts';
import type { Locale, TranslatableText } from '../kit/i18n.ts';
import { baseOf, type Canvas, CARDS, without } from './canvas.ts';
import type { Input } from './input.ts';
import type { Chapter, Prompt } from './player/chapters.ts';
import type { Place, PlaceStatus } from './place.ts';

export type Theme = 'dark' | 'light';

/** What is written on a shape. `number` is an arrow's place in its step, or empty. */
export interface ShapeLabel {
  readonly number: string;
  readonly text: string;
}

/** The evidence of a shape that was clicked, or of a link in the Evidence panel. */
export interface Citation {
  readonly evidence: Evidence;
  /** The picture's instant. */
  readonly atUs: number;
  /** The picture is a step of a story, which may show earlier versions than its instant has. */
  readonly isOfStep: boolean;
  /** The shape's id in its frame. */
  readonly shape?: string;
  readonly label?: ShapeLabel;
}

/**
 * What the Evidence panel shows. `id`: event id for hop and event, part id for part, object key (`pods/default/web`) for pod and object, `a~b` for edge. It stays
 * when the thing is gone: the panel then shows the last that was known. `evidence` is any other citation, such as an inference.
 */
export interface Selection {
  readonly kind: 'hop' | 'event' | 'part' | 'pod' | 'object' | 'edge' | 'evidence';
  readonly id: string;
  readonly cited?: Citation;
  /** The selection from which a link in the panel has led here. */
  readonly from?: Selection;
}

export type BuiltInTab =
  | 'terminal'
  | 'terminal-2'
  | 'manifest'
  | 'browser'
  | 'reference'
  | 'events'
  | 'resources'
  | 'trace'
  | 'faults';

/** A built-in tab, or the id of an add-on's panel. */
export type BottomTab = BuiltInTab | (string & {});

/** What the canvas draws: components and nodes, the API objects, or the whole architecture. */
export type CanvasView = (typeof CANVAS_VIEWS)[number];

/** The family of flows that the Architecture view lights. */
export type ArchitectureLayer = (typeof MAP_LAYERS)[number];

/** The state of `player/player.chart.ts`. `loading` and `playing` are those of a chapter. */
export type PlayerStatus = 'lesson' | 'live' | 'skipping' | 'loading' | 'playing' | 'scene';

export interface PlayerState {
  readonly status: PlayerStatus;
  /** Oldest first. */
  readonly played: readonly Chapter[];
  readonly waiting: readonly Chapter[];
  /** Where the last chapter returned to Live, which does not animate its writes again. */
  readonly returnedAtUs: number;
}

/** The chapter on screen. */
export interface Replay {
  readonly prompt: Prompt;
  /** The action's note. */
  readonly root: EventId;
  readonly story: StorySource & { readonly chapter: Chapter; readonly steps: readonly StoryStep[] };
  /** The instant from which its first step comes. */
  readonly fromUs: number;
  /** Where a lesson goes on afterwards. Elsewhere, the player returns to the furthest instant played. */
  readonly returnUs?: number | undefined;
  /** What the canvas showed before, if it comes back. */
  readonly returnView?: Pick<SessionState, 'canvas' | 'subjects'> | undefined;
}

/** What Next has skipped in Live. */
export interface Skip {
  readonly fromUs: number;
  readonly toUs: number;
  /** An object's key or `terminal`, if anything has changed. */
  readonly changed: string | undefined;
}

/** What a control on the canvas does. `gesture.ts` runs it. */
export interface Gesture {
  readonly action: Action;
  /** Shown as `# comment` for an action that is not a command. */
  readonly comment?: string;
  readonly trigger: 'click' | 'submit' | 'drop';
  /** Grey text after the command. */
  readonly hint?: string;
  /** Its chapter waits for Next, even in Slow motion. */
  readonly isInstant?: boolean;
}

export type InspectorTab = 'diagnosis' | 'evidence' | 'trace' | 'raw' | 'yaml' | 'events';

export type EngineState = 'starting' | 'ready' | 'busy' | 'restarting' | 'broken';

/** Whether the engine has reached the session's current state, so that the page shows it and takes input. */
export const isEngineUp = ({ engine }: SessionState): boolean => engine === 'ready' || engine === 'busy';

/** Something the reader should know; stays until closed or replaced by one of the same id. */
export interface Banner {
  readonly id: string;
  readonly tone: 'note' | 'problem';
  /** Present hides all other notes. */
  readonly isForPresenter?: true;
  readonly text: TranslatableText;
  /** Further sentences, each on its own line. */
  readonly details?: readonly TranslatableText[];
  /** The actions that the text is about, listed below it. */
  readonly entries?: readonly JournalEntry[];
  /** The banner's button. */
  readonly action?: BannerAction;
  /** A button that leads elsewhere, such as back to another session. */
  readonly back?: { readonly label: TranslatableText; readonly go: () => void };
}

export type BannerAction =
  | { readonly kind: 'reset' | 'break' | 'undo-failed' }
  | { readonly kind: 'compare'; readonly branch: string };

/** Choices of the reader that presenting changes for a while. */
export type DisplaySettings = Pick<SessionState, 'textSize' | 'theme'>;

export interface Presenting {
  /** What the reader gets back afterwards. */
  readonly before: DisplaySettings;
  /** Where the speaker's time began, in ms of the wall clock. */
  readonly sinceMs: number;
}

/** Single keys that the reader chose in place of the given ones: a letter in lower case, a digit or a sign, by the command's id. */
export type CustomShortcuts = Readonly<Record<string, string>>;

/** Everything React renders from, except what is in the trace. Replaced, never edited. */
export interface SessionState {
  readonly engine: EngineState;
  /** Set while the engine recomputes a long stretch of the run. */
  readonly progress: ReplayProgress | null;
  /** True until the engine has replayed an earlier run. The trace is incomplete, and must not be shown. */
  readonly isRestoring: boolean;
  /** Input that runs when the engine has caught up, oldest first. */
  readonly waitingInput: readonly Input[];
  /** Actions that were sent to the engine and are not in `branches` yet, by the id of their command. */
  readonly unconfirmed: readonly (JournalEntry & { readonly id: number })[];
  readonly roster: readonly RosterEntry[];
  readonly links: readonly LinkEntry[];
  readonly charts: readonly ChartPicture[];
  readonly epochSeconds: number;
  /** Which world is computed: `standard`, or `nodes-50`. */
  readonly world: string;
  /** The clusters of a world that has several; else empty. */
  readonly clusters: readonly string[];
  /** The one of them that is told of: trace, tables and story are its own. Empty in a world of one. */
  readonly cluster: string;
  /** The map shows all of them, and not that one. */
  readonly allClusters: boolean;
  readonly branch: string;
  readonly branches: readonly BranchInfo[];
  /** The ID of the shared moment that the current branch or the session came from. Empty for the user's own work. */
  readonly guest: string;
  /** Bumped ~10 times a second while playing and at once on pause or seek; per-frame views use `usePlayhead(fn)`. */
  readonly playheadUs: number;
  readonly playing: boolean;
  readonly ambient: boolean;
  readonly searching: boolean;
  readonly frontierUs: number;
  /** Where the playhead was placed when the world finished booting. */
  readonly openedAtUs: number;
  readonly speed: number;
  /** Mirrors the playhead, like the fields above. */
  readonly isLive: boolean;
  /** Only the player changes these three. */
  readonly player: PlayerState;
  readonly replay: Replay | null;
  readonly skipped: Skip | null;
  /** In the page's session, only the navigator changes these two. */
  readonly place: Place;
  readonly placeStatus: PlaceStatus;
  /** Change it with the transitions in `canvas.ts`. */
  readonly canvas: Canvas;
  /** Whether the views show the cluster's own Pods and objects, such as those in `kube-system`. */
  readonly showSystem: boolean;
  readonly theme: Theme;
  readonly locale: Locale;
  readonly reducedMotion: boolean;
  /** `large` for a projector: nothing on the page is under 14 px at 1280×720. */
  readonly textSize: 'normal' | 'large';
  /** A class is watching: nothing is on the page but the picture, the prompt and the player. Null = nobody is. */
  readonly presenting: Presenting | null;
  /** Single-key shortcuts can be switched off. */
  readonly shortcutsOn: boolean;
  readonly ownKeys: CustomShortcuts;
  readonly selection: Selection | null;
  /** The Evidence panel's tab or view; null opens Diagnosis if there is a problem, else the first. */
  readonly inspectorTab: InspectorTab | null;
  /** Evidence is to open on the step's first arrow, once that is drawn. */
  readonly wantsEvidence: boolean;
  /** A click in the picture has opened the Evidence panel, which takes the terminal's room until that is asked for. */
  readonly isTerminalAside: boolean;
  /** The chain in which the user last clicked, and the subject to which the click led. */
  readonly followedChain: { readonly subject: string; readonly chain: Chain } | null;
  /** The selection stays although something else is clicked. */
  readonly pinned: boolean;
  /** Subjects to highlight everywhere: part ids, object keys, `hop:12`. */
  readonly highlight: readonly string[];
  /** Keys of the Pods that the selected object owns, selects or is used by. They are highlighted too. */
  readonly selectedPods: readonly string[];
  /** The resource that the Resources panel lists: `deployments.apps`. */
  readonly tableResource: string;
  /** Which Pods the map shows, `status:Running app=web`; empty = all, null = the filter is closed. */
  readonly podFilter: string | null;
  /** What the current lesson step is about: part IDs, object keys, wires (`a~b`) and names that views define. */
  readonly subjects: readonly string[];
  /** The stretch of time that the timeline shows evenly, because a picture above it shares that axis; null = laid out by what takes a person's time. */
  readonly axis: { readonly fromUs: number; readonly toUs: number } | null;
  /** False in embeds, exports, labs and other secondary sessions. */
  readonly isMainSession: boolean;
  /** A new chapter starts by itself, unless the user is working in the open terminal or editor. */
  readonly slowMotion: boolean;
  /** The gesture that the user is pointing at. */
  readonly preview: Gesture | null;
  /** The key of the object whose actions menu is open. */
  readonly menu: string | null;
  /** The user has folded the Playground's panels to one line. `showsPrompt` says whether that line is shown. */
  readonly isTerminalFolded: boolean;
  /** Whether the panels are open, outside the Playground. */
  readonly bottomOpen: boolean;
  /** Takes the place of `bottomOpen` in lessons and in X-rays, where the panels start closed. */
  readonly drawerOpen: boolean;
  readonly bottomTab: BottomTab;
  /** The tabs that were opened in addition to the permanent ones. */
  readonly openTabs: readonly BottomTab[];
  /** The tab in the second pane, or null. */
  readonly splitTab: BottomTab | null;
  /** The file that was chosen in the Code tab or by a link. Empty for the tab's default. */
  readonly codeFile: string;
  /** The menu "break this" is open for a thing, at a place of the page (pixels). */
  readonly faultMenu: { readonly target: Selection; readonly x: number; readonly y: number } | null;
  readonly overlay:
    | 'palette'
    | 'shortcuts'
    | 'settings'
    | 'presets'
    | 'go-to'
    | 'mark'
    | 'share'
    | 'code'
    | 'lesson-maker'
    | 'lab-maker'
    | 'take-home'
    | 'connect'
    | 'notices'
    | 'playlists'
    | 'arrange'
    | 'black'
    | null;
  /** Details that `inspect` brought, by event; null = asked, not there yet. */
  readonly details: Readonly<Record<EventId, EventDetail | null>>;
  /** Rows of the blast card, and for which instant. */
  readonly faultImpact: { readonly atUs: number; readonly rows: readonly FaultImpactRow[] } | null;
  readonly banners: readonly Banner[];
  /** Places that the reader named, on all branches. */
  readonly bookmarks: readonly UserBookmark[];
  /** Where the reader put the cards of the map. */
  readonly arrangement: CardArrangement;
  /** What makes a playing page stand still. */
  readonly pauseWhen: readonly PauseCondition[];
  /** Branch that is shown beside the current one, or null. */
  readonly compare: string | null;
  /** True once a person did something: the first screen's button gives way to the caption. */
  readonly hasActed: boolean;
}

/** While it is true, the trace does not show the place's cluster, and views must not draw it. */
export const isClusterPending = (state: SessionState): boolean =>
  state.isRestoring || state.placeStatus.kind !== 'ready';

export type SessionStore = StoreApi<SessionState>;

/** Closes what the user has opened on the canvas. */
export const cardsClosed = (canvas: Canvas): Pick<SessionState, 'canvas' | 'menu' | 'preview'> => ({
  canvas: without(canvas, ...CARDS),
  menu: null,
  preview: null,
});

export const initialState: SessionState = {
  engine: 'starting',
  progress: null,
  isRestoring: false,
  waitingInput: [],
  unconfirmed: [],
  roster: [],
  links: [],
  charts: [],
  epochSeconds: 0,
  world: '',
  clusters: [],
  cluster: '',
  allClusters: false,
  branch: '',
  branches: [],
  guest: '',
  playheadUs: 0,
  playing: false,
  ambient: false,
  searching: false,
  frontierUs: 0,
  openedAtUs: 0,
  speed: 1,
  isLive: false,
  player: { status: 'lesson', played: [], waiting: [], returnedAtUs: 0 },
  replay: null,
  skipped: null,
  place: { kind: 'standalone' },
  placeStatus: { kind: 'ready' },
  canvas: { kind: 'cluster' },
  showSystem: false,
  theme: 'dark',
  locale: 'en',
  reducedMotion: false,
  textSize: 'normal',
  presenting: null,
  shortcutsOn: true,
  ownKeys: {},
  selection: null,
  inspectorTab: null,
  wantsEvidence: false,
  isTerminalAside: false,
  followedChain: null,
  pinned: false,
  highlight: [],
  selectedPods: [],
  tableResource: 'pods',
  podFilter: null,
  subjects: [],
  axis: null,
  isMainSession: false,
  slowMotion: true,
  preview: null,
  menu: null,
  isTerminalFolded: false,
  bottomOpen: true,
  drawerOpen: false,
  bottomTab: 'terminal',
  openTabs: [],
  splitTab: null,
  codeFile: '',
  faultMenu: null,
  overlay: null,
  details: {},
  faultImpact: null,
  banners: [],
  bookmarks: [],
  arrangement: DEFAULT_ARRANGEMENT,
  pauseWhen: [],
  compare: null,
  hasActed: false,
};

/** What a fresh world begins with: nothing was done, chosen or asked. */
export const freshWorldState = ({ canvas }: SessionState): Partial<SessionState> => ({
  ...cardsClosed(baseOf(canvas)),
  hasActed: false,
  selection: null,
  pinned: false,
  subjects: [],
  details: {},
  faultImpact: null,
  highlight: [],
});
