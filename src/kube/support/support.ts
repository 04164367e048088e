/**
 * How far the simulator follows a field:
 * - `modelled`: it takes effect as on a real cluster.
 * - `noEffect`: it changes nothing that could be observed here, such as an SELinux label.
 * - `notModelled`: a real cluster would behave differently, so using it gives a notice.
 */
export const SUPPORT_LEVELS = ['modelled', 'noEffect', 'notModelled'] as const;

export type SupportLevel = (typeof SUPPORT_LEVELS)[number];

type Scalar = string | number | boolean;

/** Each level lists names, separated by white space. */
export type SupportRow = Readonly<Partial<Record<SupportLevel, string>>> & {
  /** Modelled fields with values that are not. */
  readonly exceptValues?: Readonly<Record<string, readonly Scalar[]>>;
};

export const namesAt = (row: SupportRow, level: SupportLevel): readonly string[] =>
  row[level]?.match(/\S+/g) ?? [];
