import type { Traffic } from '../../protocol/action.ts';
import type { DashboardClick } from '../../protocol/addons/dashboard.ts';
import type { Counter } from '../../protocol/experiment.ts';
import type { Fault } from '../../protocol/fault.ts';
import type { LabCondition } from '../../protocol/lab.ts';
import type { StepApp } from '../../protocol/step-app.ts';
import type { StepManifest } from '../../protocol/step-manifest.ts';
import type { ARCHITECTURE_LAYERS, CANVAS_VIEWS, Exhibit, MAP_DEPTHS } from '../../protocol/step-view.ts';

/** What is written in a lesson's folder, as plain data. README.md tells how to write one; `read-lesson.ts` makes this of it. */
export interface Lesson {
  readonly id: string;
  /** How long it takes a person who reads everything. */
  readonly minutes: number;
  readonly course: Course;
  /** The preset in which it takes place, by its one name (`protocol/presets.ts`). */
  readonly world: string;
  /** Steps that run before the opening question, and are not shown. */
  readonly setup: readonly LessonStep[];
  readonly steps: readonly LessonStep[];
  /** How the cluster has to be before the last step is told. */
  readonly goal: readonly Condition[];
  readonly summary: LessonSummary;
  readonly dial?: Dial | undefined;
  /** Variables for object names that have changed, so that links and saved work with the old names still play. */
  readonly renamed: Readonly<Record<string, { readonly now: string; readonly was: string }>>;
  readonly texts: Readonly<Record<LessonLocale, LessonTexts>>;
}

/** The last step shows it, or offers it if it has subjects. A lesson without terms has no summary. */
export interface LessonSummary {
  /** Text IDs; each text is a term and its definition. */
  readonly terms: readonly string[];
  /** Commands to try on a real cluster. */
  readonly commands: readonly string[];
  /** The URL of the official documentation, or empty. */
  readonly docs: string;
}

export const DIAL_COLORS = [
  'app-1',
  'app-2',
  'app-3',
  'ready',
  'pending',
  'warning',
  'terminating',
  'failed',
] as const;
export const DIAL_MEASURES = ['total', 'last', 'percent', 'seconds-until'] as const;

export type DialStep =
  | LessonAction
  | { readonly kind: 'wait'; readonly durationInUs: number }
  /** A label on the time axis. */
  | { readonly kind: 'mark'; readonly text: string };

/** An experiment at the last step. Its actions use the chosen value as `{value}`. */
export type Dial = SceneDial | PlotDial;

interface DialRun {
  readonly values: readonly string[];
  readonly start: string;
  /** The default is the lesson's. */
  readonly world?: string | undefined;
  /** The value is the number of control plane machines. */
  readonly setsControlPlanes: boolean;
  readonly setup: readonly DialStep[];
  readonly run: readonly DialStep[];
}

/** The scene shows these subjects at the end of the run. */
export interface SceneDial extends DialRun {
  readonly subjects: readonly string[];
  /** The ID of the step that has the slider, if that is not the last. */
  readonly step?: string | undefined;
  /** One preset for each value, in place of `world`. */
  readonly worlds?: readonly string[] | undefined;
}

/** A chart beside the summary shows the whole run. */
export interface PlotDial extends DialRun {
  readonly intervalInUs: number;
  /** Stacked from the bottom up. */
  readonly plot: readonly {
    readonly text: string;
    readonly color: (typeof DIAL_COLORS)[number];
    readonly counter: Counter;
  }[];
  readonly figure: {
    readonly measure: (typeof DIAL_MEASURES)[number];
    readonly counter: Counter;
    readonly reaches: number;
  };
}

/** Where a lesson stands among the others. */
export interface Course {
  /** Its place in the curriculum: `30`, and `30b` for one more on the same matter. Empty: it has none. */
  readonly number: string;
  /** Where Learn lists it. */
  readonly topic?: LessonTopic | undefined;
  /** Exam domains that it serves. */
  readonly exams: readonly ExamDomain[];
  /** Lessons that are best done before it, by id. */
  readonly after: readonly string[];
  /** Text ids of the questions that learners ask and that it answers, in their words. */
  readonly asks: readonly string[];
  /** Search terms besides the title, separated by spaces. They are the same in every language. */
  readonly keywords: string;
}

export const LESSON_TOPICS = [
  'workloads',
  'networking',
  'scheduling',
  'nodes',
  'api',
  'control-plane',
  'observability',
  'extending',
] as const;
export type LessonTopic = (typeof LESSON_TOPICS)[number];

/** Domains of the two exams that most people learn for: Certified Kubernetes Administrator and Application Developer. */
export const EXAM_DOMAINS = [
  'cka/architecture',
  'cka/workloads',
  'cka/networking',
  'cka/storage',
  'cka/troubleshooting',
  'ckad/design',
  'ckad/deployment',
  'ckad/observability',
  'ckad/configuration',
  'ckad/networking',
] as const;

export type ExamDomain = (typeof EXAM_DOMAINS)[number];

export type LessonLocale = 'en' | 'zh-CN';

export interface LessonTexts {
  readonly title: string;
  /** A few words beside the title on the shelf. */
  readonly line: string;
  /** By text id: what happens, and why. */
  readonly said: Readonly<Record<string, StepCaption>>;
}

export interface StepCaption {
  readonly what: string;
  readonly why: string;
}

/** What the shelf shows of a lesson. */
export interface LessonCard {
  readonly id: string;
  /** Its place in the curriculum, or empty. */
  readonly number: string;
  readonly minutes: number;
  readonly title: Readonly<Record<LessonLocale, string>>;
  readonly line: Readonly<Record<LessonLocale, string>>;
  readonly scene: Scene;
  /** The shapes of its `picture.svg`, if it has one. */
  readonly picture?: readonly PictureShape[];
}

/** The card of a built-in lesson. Only these are searched. */
export interface BuiltInCard extends LessonCard {
  readonly topic: LessonTopic | undefined;
  readonly keywords: string;
  /** Only for a lesson into which another was merged. */
  readonly stepIds?: readonly string[];
}

export const PICTURE_TAGS = ['rect', 'circle', 'path'] as const;

/** One element of a lesson's `picture.svg`, with attribute names in camel case. */
export type PictureShape = readonly [
  tag: (typeof PICTURE_TAGS)[number],
  attributes: Readonly<Record<string, string | number>>,
];

/** Where on the map a lesson takes place, as its plan says: enough for a small picture of it. */
export interface Scene {
  /** Places that it speaks of or waits at: `kube-apiserver`, `kube-scheduler`, `etcd-1`, `node-2` … */
  readonly lit: readonly string[];
  /** Places that go wrong on the way, or are switched off. */
  readonly broken: readonly string[];
  /** How many Pods there are to be at a time, as far as the plan says; at most three. */
  readonly pods: number;
}

/** What the index of all lessons says of one beside its card. */
export interface LessonOutline {
  readonly exams: readonly ExamDomain[];
  readonly after: readonly string[];
  /** What learners ask and find answered, in their words. */
  readonly asks: Readonly<Record<LessonLocale, readonly string[]>>;
  readonly steps: readonly StepKind[];
}

/** The stations that the strip below the map knows. */
export const STEP_CHAPTERS = ['ask', 'store', 'control', 'choose', 'start', 'end'] as const;
export type StepChapter = (typeof STEP_CHAPTERS)[number];

/** `question` opens the lesson, `end` closes it; `try` leaves something to the reader, who may reach it in any way. */
export type StepKind = 'question' | 'say' | 'predict' | 'break' | 'try' | 'check' | 'end';

export const HINTS_MAX = 3;

const METRICS_VIEWS = ['pipeline', 'monitors', 'graph', 'details'];
const LOG_VIEWS = ['line', 'search', 'shards', 'details'];

/** The views within X-rays that a step can ask for, by kind of part. */
export const XRAY_VIEWS_BY_KIND: ReadonlyMap<string, readonly string[]> = new Map([
  ['etcd', ['members', 'request', 'disk', 'keys', 'stores', 'v2', 'v3', 'details']],
  ['kube-scheduler', ['queues', 'decision', 'placement']],
  ['kernel', ['rules', 'sync', 'cost']],
  ['runtimes', ['chains', 'bundle', 'details']],
  ['kube-apiserver', ['gates', 'watches', 'details']],
  ['kube-controller-manager', ['compare', 'details']],
  ['kubelet', ['timeline', 'probes', 'volumes', 'network', 'memory', 'details']],
  ['coredns', ['lookup', 'details']],
  ['ingress', ['routing', 'layers', 'details']],
  ['dashboard', ['request', 'page', 'details']],
  ['prometheus', METRICS_VIEWS],
  ['prometheus-operator', METRICS_VIEWS],
  ['alertmanager', METRICS_VIEWS],
  ['log-agent', LOG_VIEWS],
  ['logstash', LOG_VIEWS],
  ['elasticsearch', LOG_VIEWS],
]);

/** Views that older lessons and playlists name, and what replaces them. */
export const FORMER_XRAY_VIEWS = [
  { kind: 'kube-apiserver', was: 'watchers', now: 'watches' },
  { kind: 'kube-apiserver', was: 'request', now: 'details' },
  { kind: 'kube-controller-manager', was: 'loop', now: 'compare' },
] as const;

export const XRAY_VIEWS: readonly string[] = [
  ...new Set([...[...XRAY_VIEWS_BY_KIND.values()].flat(), ...FORMER_XRAY_VIEWS.map(({ was }) => was)]),
];

export interface XrayView {
  /** A part's ID or kind, or the key of the Pod that it runs in. */
  readonly part: string;
  /** Empty for the part's default view. */
  readonly view: string;
  /** What the view follows, such as an object key or a query. */
  readonly about: string;
}

/** One moment of the lesson: what is done before it, which event it waits for, what is said then. */
export interface LessonStep {
  readonly kind: StepKind;
  /** Id of its text, and its name within the lesson. */
  readonly text: string;
  /** One of these is done when the reader goes on behind the step before; without a choice it is the first. Empty: nothing is done. */
  readonly acts: readonly LessonAction[];
  readonly until: Condition | null;
  /** The time that passes after that, so that the result is visible. */
  readonly waitInUs: number;
  /** Names for fields of the object that was waited for, or for what the run answers: `{pod}` in texts, acts and conditions from here on. */
  readonly names: Readonly<Record<string, string | Measure>>;
  /** What lights up beside what the event itself concerns. */
  readonly lights: readonly string[];
  readonly chapter: StepChapter;
  /** In older files: the key of the Pod whose scheduling decision it shows, or empty. */
  readonly inside: string;
  /** The inside view that it names. Most of them open a form instead (`ui/lesson-state/old-views`). */
  readonly xray: XrayView | null;
  /** What the canvas shows during this step. */
  readonly view: (typeof CANVAS_VIEWS)[number];
  readonly layer: (typeof ARCHITECTURE_LAYERS)[number];
  readonly depth: (typeof MAP_DEPTHS)[number] | null;
  /** What the text is about. The view must draw these, and the page outlines them. */
  readonly subjects: readonly string[];
  /** The ID of the earlier step whose picture it shows again, from the subject `recall:ID`. */
  readonly recalls?: string | undefined;
  /** Shown in place of the canvas. */
  readonly show: readonly Exhibit[];
  /** The YAML that it shows beside the stored record. */
  readonly manifest?: StepManifest;
  /** The file whose objects it draws on the map. */
  readonly app?: StepApp;
  /** For a task with blanks: what an answer has to pass. */
  readonly checks?: readonly TaskCheck[];
  readonly ask: Question | null;
  /** How many hints there are where the reader is waited for: texts `<text>.hint-1` and on, each tells more than the one before. */
  readonly hints: number;
  /** False: addresses such as `first-pod@5` do not count it, since it came after they were given away. */
  readonly isNumbered: boolean;
  /** Its action came after the lesson's release, so older runs lack it. */
  readonly isAdded?: boolean;
  /** Set if the step has moved since it was released with this number. */
  readonly number?: number;
  /** Released steps that were merged into this one. Their IDs and numbers lead here. */
  readonly replaces: readonly Pick<LessonStep, 'text' | 'isNumbered'>[];
  /** Its act is a stage direction: a fault that makes likely what is to be seen. The text `<text>.stage` says so. */
  readonly isStaged: boolean;
}

export interface TaskCheck {
  /** The text ID of its name. */
  readonly text: string;
  readonly condition: LabCondition;
}

/** Something a person does: the same acts as those of the page. `text` names it on its button, where there is a choice. */
export type LessonAction = { readonly text: string } & UnlabeledAction;

export type UnlabeledAction =
  | {
      readonly kind: 'kubectl';
      readonly line: string;
      readonly session: string;
      readonly files: Readonly<Record<string, string>>;
      /** As in the engine's action. */
      readonly omitted?: Readonly<Record<string, number>>;
      readonly isTyped?: true;
    }
  /** People outside the cluster begin to send requests, and stop what they sent before. */
  | { readonly kind: 'traffic'; readonly traffic: Traffic }
  /** A click on the page of the world's dashboard. */
  | { readonly kind: 'dashboard'; readonly click: DashboardClick }
  /** At one instant, and as one act: undone together. */
  | { readonly kind: 'faults'; readonly faults: readonly Fault[] }
  /** Ends every fault of these parts and machines, and for `links` those of all links; without a list, all there are. */
  | { readonly kind: 'heal'; readonly parts: readonly string[] | null };

/** A prediction or a check. It is graded by what the run does, never by a key. */
export interface Question {
  /** Things on the map to click, or values to choose from. */
  readonly places: 'node' | 'part' | readonly Choice[];
  readonly answer: Measure;
  /** Text id of the later step at which the answer stands; empty: a check has it already, a prediction as soon as the run shows one. */
  readonly at: string;
  /** Wrong answers that betray a misconception: answer → its id; there is a text `<question>.<id>`. */
  readonly wrong: Readonly<Record<string, string>>;
}

export interface Choice {
  /** `1+` stands for every number from 1 on; of seconds the nearest choice is right. May hold names: `{leader}`. */
  readonly value: string;
  /** Text id of the choice's name; empty: the value itself is shown. */
  readonly text: string;
}

/** Fields by dotted path → what they must be; `*` stands for anything but nothing. */
export type Fields = Readonly<Record<string, string | number | boolean>>;

/** What an event or the cluster's state has to be like. Keys, parts and texts may hold `*`. */
export type Condition =
  /** A message leaves. */
  | {
      readonly kind: 'message';
      readonly verb: string;
      readonly from: string;
      readonly to: string;
      readonly about: string;
    }
  /** So many stored objects are like this; `count` null = at least one. */
  | {
      readonly kind: 'object';
      readonly key: string;
      readonly has: Fields;
      readonly count: number | null;
    }
  /** Something goes into a state of a chart. */
  | { readonly kind: 'state'; readonly chart: string; readonly to: string; readonly about: string }
  /** kubectl prints this. */
  | { readonly kind: 'prints'; readonly text: string; readonly session: string }
  /** So many more requests from outside have come to this end: an HTTP code or an error. */
  | { readonly kind: 'requests'; readonly answer: string; readonly count: number };

export type MessageCondition = Extract<Condition, { readonly kind: 'message' }>;

/** What the run says to a question. */
export type Measure =
  | { readonly kind: 'field'; readonly of: string; readonly path: string }
  | { readonly kind: 'count'; readonly key: string; readonly has: Fields }
  /** How many containers of these Pods (`default/shop-*`) run on their machines, whatever the API server knows of it. */
  | { readonly kind: 'running'; readonly pods: string }
  /** Whole minutes or seconds, rounded, that have passed in the cluster since an earlier step. */
  | { readonly kind: 'minutes' | 'seconds'; readonly since: string }
  /** Which part sent the first such message since the question's own lesson began. */
  | { readonly kind: 'sender'; readonly message: MessageCondition }
  /** How many such messages were sent, or to how many parts; since an earlier step, or since the lesson began. */
  | {
      readonly kind: 'messages' | 'receivers';
      readonly message: MessageCondition;
      readonly since: string;
    }
  /** How many requests from outside have come to such an end since they are sent. */
  | { readonly kind: 'requests'; readonly answer: string }
  /** Which part of a kind (`etcd`, `kube-scheduler`) leads the others; with `nth` the first, second … of those that run and do not. */
  | { readonly kind: 'leader'; readonly of: string; readonly nth: number };
