import {
  ENTRY_POINTS,
  EXTENSION_KINDS,
  type Extension,
  type ExtensionKind,
} from '../../../../protocol/addons/extensions.ts';
import type { ClusterFacts } from '../cluster-facts.ts';
import { controllerView } from '../controller/view.ts';
import type { Example, ExtensionView, Trial } from '../extension-view.ts';
import { pluginView } from '../plugin/view.ts';
import { webhookView } from '../webhook/view.ts';

export const VIEWS: Readonly<Record<ExtensionKind, ExtensionView>> = {
  plugin: pluginView,
  controller: controllerView,
  webhook: webhookView,
};

/** Only a guess, for the help and for completion. The engine decides from the real exports. */
export function guessKind(source: string): ExtensionKind | undefined {
  const names = [...source.matchAll(/\b(?:function\*?|export const) +(\w+)/g)].map(([, name]) => name);
  return EXTENSION_KINDS.find((kind) => ENTRY_POINTS[kind].some((entry) => names.includes(entry)));
}

/** The example with the file's name, or else one whose subject or most of whose lines the file has. */
function exampleOf({ kind, name, source }: Extension): Example | undefined {
  const examples = VIEWS[kind].examples.filter(({ subject = '' }) => source.includes(subject));
  const isAlike = (example: Example) => {
    const lines = example.source.match(/\w.*/g) ?? [];
    return lines.filter((line) => source.includes(line)).length > lines.length / 2;
  };
  return (
    examples.find((one) => one.name === name) ??
    examples.find(isAlike) ??
    examples.find(({ subject }) => subject !== undefined)
  );
}

export const trialsFor = (extension: Extension, facts: ClusterFacts): readonly Trial[] =>
  VIEWS[extension.kind].trialsFor(extension.source, exampleOf(extension), facts);
