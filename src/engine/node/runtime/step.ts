import type { Listener } from '../../wires/program.ts';

/** One thing that a program in a container does. */
export type Step =
  | { readonly do: 'print'; readonly stream: 'stdout' | 'stderr'; readonly text: string }
  | { readonly do: 'sleep'; readonly inUs: number }
  | { readonly do: 'exit'; readonly code: number }
  | { readonly do: 'listen'; readonly on: Listener }
  /** Goes on if the name has an address; else it says these lines and fails. */
  | { readonly do: 'look-up'; readonly name: string; readonly otherwise: readonly string[] }
  /** Takes so much memory, if it can have it. */
  | { readonly do: 'hog'; readonly bytes: number };
