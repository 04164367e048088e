/** The Code panel's files: the user's drafts, and the files and extensions that exist at the playhead. */
import { useEffect, useMemo, useReducer } from 'react';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { type Extension, extensionOf } from '../../../../protocol/addons/extensions.ts';
import { useObjects, useSession, useSessionState, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import { lessonOf } from '../../../session/place.ts';
import { useDrafts } from '../../../widgets/editor/use-drafts.ts';
import {
  type CodeFile,
  codeScopeOf,
  deleteCodeFile,
  editCodeFile,
  EXTENSIONS_PREFIX,
  markSaved,
  readCodeFile,
  terminalFilesAt,
} from './code-files.ts';

export interface Files {
  readonly names: readonly string[];
  readonly current: CodeFile | undefined;
  textOf(name: string): string;
  open(name: string): void;
  /** Creates or changes a file, and opens it. */
  write(name: string, text: string, options?: { readonly resolvesConflict: boolean }): void;
  remove(name: string): void;
}

function useExtensions(): readonly Extension[] {
  const configMaps = useObjects(EXTENSIONS_PREFIX);
  return useMemo(
    () => configMaps.flatMap(({ object }) => extensionOf(object as KubeObject) ?? []),
    [configMaps],
  );
}

export function useFiles(): Files {
  const session = useSession();
  const { drafts } = useDrafts();
  const extensions = useExtensions();
  const { sourceFiles } = useThrottledAtPlayhead(terminalFilesAt);
  const [, refresh] = useReducer((count: number) => count + 1, 0);
  const scope = useSessionState((state) => codeScopeOf(lessonOf(state)));
  const [prefix, selection] = [`${scope}/`, `${scope}.selected`];
  const drafted = drafts
    .names()
    .flatMap((name) => (name.startsWith(prefix) ? name.slice(prefix.length) : []));
  const names = [...new Set([...[...extensions, ...sourceFiles].map(({ name }) => name), ...drafted])].sort();
  const linked = useSessionState(({ codeFile, guest }) => (guest === '' ? '' : codeFile));
  const selected = drafts.read(selection)?.text ?? linked;
  useEffect(() => session.set({ codeFile: selected }), [session, selected]);
  const name = names.includes(selected) ? selected : (extensions[0]?.name ?? names[0]);
  // The views cache their results by the identity of `loaded`.
  const loaded = extensions.find((one) => one.name === name);
  const current = name === undefined ? undefined : { ...readCodeFile(session, name), loaded };
  useEffect(() => {
    if (current?.wasJustSaved) markSaved(session, current);
  });
  const open = (next: string) => {
    if (next !== selected) drafts.write(selection, { base: '', text: next });
    refresh();
  };
  return {
    names,
    current,
    textOf: (wanted) => readCodeFile(session, wanted).text,
    open,
    write(next, text, options) {
      const file = next === current?.name ? current : readCodeFile(session, next);
      editCodeFile(session, file, text, options?.resolvesConflict);
      open(next);
    },
    remove(removed) {
      deleteCodeFile(session, removed);
      refresh();
    },
  };
}
