import type { KubeObject } from '../../../kube/json/value.ts';
import { type App, appLabelOf, appOf, isSystemObject, isWorkload } from '../../../kube/relations/app.ts';
import { EXTENSIONS_NAMESPACE } from '../../../protocol/addons/extensions.ts';
import { useAtPlayhead } from '../../session/hooks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** An app's colour as a CSS value. System apps and apps without a workload are grey. */
export type AppColours = (app: Pick<App, 'id'>) => string;

/** `--app-1` to `--app-8` in theme.css. */
const COLOUR_COUNT = 8;

/** An app's first object can choose its colour, from 1 to 8, with this annotation. */
export const COLOUR_ANNOTATION = 'kube-orrery/colour';

function chosenColourOf({ metadata }: KubeObject): number | undefined {
  const colour = Number(metadata.annotations?.[COLOUR_ANNOTATION]) - 1;
  return Number.isInteger(colour) && colour >= 0 && colour < COLOUR_COUNT ? colour : undefined;
}

/** Gives out colours in the order in which apps appear in the trace, so that they never depend on the playhead. */
class Palette {
  colours = this.#lookup();
  readonly cuts: number;
  #writesRead = 0;
  readonly #colourOfApp = new Map<string, number>();
  /** A Service knows its app only by a label, which may differ from the workload's name. */
  readonly #colourOfLabel = new Map<string, number>();
  /** The colours of the workloads and Pods that exist, by object key. */
  readonly #inUse = new Map<string, number>();
  /** By the name of the first workload or Pod that had it. */
  readonly colourOfName = new Map<string, number>();

  constructor(cuts: number) {
    this.cuts = cuts;
  }

  read({ objectWrites }: TraceWindow): void {
    if (this.#writesRead === objectWrites.length) return;
    const known = this.#colourOfApp.size + this.#colourOfLabel.size;
    for (const { key, object } of objectWrites.slice(this.#writesRead)) {
      if (object === null) this.#inUse.delete(key);
      else if (!this.#inUse.has(key)) this.#add(key, object as KubeObject);
    }
    this.#writesRead = objectWrites.length;
    if (this.#colourOfApp.size + this.#colourOfLabel.size > known) this.colours = this.#lookup();
  }

  #add(key: string, object: KubeObject): void {
    if (!isWorkload(object) || isSystemObject(object) || object.metadata.namespace === EXTENSIONS_NAMESPACE)
      return;
    const { id, namespace } = appOf(object);
    const colour = this.#colourOfApp.get(id) ?? chosenColourOf(object) ?? this.nextColour();
    this.#colourOfApp.set(id, colour);
    this.#inUse.set(key, colour);
    const { name = '' } = object.metadata;
    if (!this.colourOfName.has(name)) this.colourOfName.set(name, colour);
    const label = appLabelOf(object.metadata.labels);
    const labelId = `${namespace}/${label}`;
    if (label !== undefined && !this.#colourOfLabel.has(labelId)) this.#colourOfLabel.set(labelId, colour);
  }

  /** A colour that was never used, or else the next in turn, skipping those of existing apps while any is free. */
  nextColour(): number {
    const used = new Set(this.#colourOfApp.values());
    for (let colour = 0; colour < COLOUR_COUNT; colour += 1) if (!used.has(colour)) return colour;
    const taken = new Set(this.#inUse.values());
    const turn = this.#colourOfApp.size;
    const inTurn = Array.from({ length: COLOUR_COUNT }, (_, i) => (turn + i) % COLOUR_COUNT);
    return inTurn.find((colour) => !taken.has(colour)) ?? turn % COLOUR_COUNT;
  }

  #lookup(): AppColours {
    return ({ id }) => {
      if (id.startsWith(`${EXTENSIONS_NAMESPACE}/`)) return 'var(--own)';
      const colour = this.#colourOfApp.get(id) ?? this.#colourOfLabel.get(id);
      return colour === undefined ? 'var(--t3)' : `var(--app-${colour + 1})`;
    };
  }
}

const palettes = new WeakMap<TraceWindow, Palette>();

/** The same function until an app is added. */
export function appColoursOf(trace: TraceWindow): AppColours {
  let palette = palettes.get(trace);
  if (palette?.cuts !== trace.cuts) palettes.set(trace, (palette = new Palette(trace.cuts)));
  palette.read(trace);
  return palette.colours;
}

/** The colour that the next new app will get. */
export function nextAppColour(trace: TraceWindow): string {
  appColoursOf(trace);
  return `var(--app-${(palettes.get(trace)?.nextColour() ?? 0) + 1})`;
}

/** For a preview, in which an unknown app is a new one. */
export const futureColoursOf =
  (trace: TraceWindow): AppColours =>
  (app) => {
    const colour = appColoursOf(trace)(app);
    return colour === 'var(--t3)' ? nextAppColour(trace) : colour;
  };

/** The colour of the workload or Pod with this name, if there is one. */
export function colourOfName(trace: TraceWindow, name: string): string | undefined {
  appColoursOf(trace);
  const colour = palettes.get(trace)?.colourOfName.get(name);
  return colour === undefined ? undefined : `var(--app-${colour + 1})`;
}

/** `useAppColours()(appOf(object))` is a CSS colour, for icon tiles and replica cells only. */
export const useAppColours = (): AppColours => useAtPlayhead(appColoursOf);
