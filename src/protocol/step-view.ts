/** What a lesson step shows: the view, and what it points at there. */

export const CANVAS_VIEWS = ['cluster', 'objects', 'architecture'] as const;
export const ARCHITECTURE_LAYERS = ['control', 'traffic', 'metrics', 'logs', 'federation'] as const;
/** The overview lights no path. A lesson's step always has one of the others. */
export const MAP_LAYERS = ['overview', ...ARCHITECTURE_LAYERS] as const;
export const MAP_DEPTHS = ['story', 'components'] as const;

/** Something that a step shows in place of the canvas. Each is computed from the run at the playhead. */
export type Exhibit = { readonly marks: readonly string[] } & (
  | /** Fields of an object. `marks` are dotted paths; `context` names further paths that are shown unmarked. */
  { readonly kind: 'yaml'; readonly of: string; readonly context: readonly string[] }
  /** The latest terminal command that contains `of`, with its output. `marks` are texts in its lines. */
  | { readonly kind: 'output'; readonly of: string }
  /** What `kubectl get` prints for the objects that match the key pattern `of`. */
  | { readonly kind: 'table'; readonly of: string; readonly isWide: boolean }
  /** The Events about an object, or the log of a Pod. */
  | { readonly kind: 'events' | 'logs'; readonly of: string }
  /** The source of the loaded extension `of`, around the lines that contain a mark. */
  | { readonly kind: 'code'; readonly of: string }
  /** Numeric fields of an object over time. `marks` are dotted paths. */
  | { readonly kind: 'graph'; readonly of: string }
  /** The summary of the lesson `of`. Its last step shows it without asking. */
  | {
      readonly kind: 'summary';
      readonly of: string;
      readonly termCodes: readonly string[];
      readonly commands: readonly string[];
      readonly docs: string;
    }
);

export const EXHIBITS_MAX = 2;

/** The subject that stands for one mark of an exhibit, or for the whole exhibit if it has no marks. */
export const exhibitSubject = (exhibit: number, mark = 0): string => `exhibit-${exhibit + 1}.${mark + 1}`;

export const exhibitSubjects = (exhibits: readonly Exhibit[]): readonly string[] =>
  exhibits.flatMap(({ marks }, i) =>
    marks.length === 0 ? [exhibitSubject(i)] : marks.map((_, j) => exhibitSubject(i, j)),
  );
