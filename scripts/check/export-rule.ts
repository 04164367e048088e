/** Whatever hands a run to somebody else gets it from `exportRun`, which leaves out what is private. */
import type { ImportGraph } from './import-graph.ts';
import { isTestCode } from './test-only-files.ts';

const EXPORT_RUN = 'src/ui/storage/privacy/export-run.ts';

/** The functions that write a link, a file or a record for one, by their modules. */
const WRITERS: Readonly<Record<string, readonly string[]>> = {
  'src/lessons/format/lesson-draft.ts': ['writeDraft'],
  'src/ui/kit/save-file.ts': ['saveFile'],
  'src/ui/labs/assignments/hand-in-format.ts': ['handInEnvelope', 'attemptRecord'],
  'src/ui/labs/maker/write-lab.ts': ['writeLab'],
  'src/ui/session/current-moment.ts': ['currentMomentRecord'],
  'src/ui/storage/link/moment-in-trace.ts': ['momentEntry'],
  'src/ui/storage/link/moment-record.ts': ['toMomentRecord'],
  'src/ui/storage/link/run-link.ts': ['formatRunLink'],
  'src/ui/storage/link/share-code.ts': ['encodeShareCode'],
  'src/ui/storage/link/url-hash.ts': ['encodeMomentHash', 'encodeMomentFile'],
};

/** By the start of their paths, the files that call a writer without an export of their own. */
const EXEMPT: Readonly<Record<string, readonly string[]>> = {
  'It is a part of a writer.': ['src/ui/storage/link/moment-in-trace.ts'],
  'It saves what an export has made.': [
    'src/app/share/share-sheet.tsx',
    'src/ui/labs/maker/maker-footer.tsx',
    'src/ui/learn/editor/editor-footer.tsx',
  ],
  'It draws the session that the Export dialog provides.': ['src/ui/panels/export/'],
  'It is for the user alone.': [
    'src/app/embed/full-page-url.ts',
    'src/app/share/save-private-copy.ts',
    'src/ui/labs/assignments/run-file.ts',
    'src/ui/labs/player/save-run-file.ts',
    'src/ui/learn/editor/draft-storage.ts',
    'src/ui/learn/editor/lesson-editor.tsx',
    'src/ui/panels/manifest/download-files.ts',
    'src/ui/panels/terminal/editor/file-editor.tsx',
  ],
  'It holds no run of the user.': [
    'src/ui/labs/assignments/assignment-form.tsx',
    'src/ui/labs/grading/results-table.tsx',
    'src/ui/learn/index/',
    'src/ui/learn/player/closing.tsx',
    'src/ui/lecture/playlist/',
  ],
};

const DIALOGS = ['figure/figure-dialog.tsx', 'other-exports.tsx'].map(
  (name) => `src/ui/panels/export/${name}`,
);
const DIALOG_OWNER = 'src/app/share/export-sheet.tsx';

const isExempt = (path: string): boolean =>
  Object.values(EXEMPT).some((starts) => starts.some((start) => path.startsWith(start)));

export function exportBypasses(graph: ImportGraph, sourceOf: (path: string) => string): readonly string[] {
  return [...graph]
    .filter(([path]) => /^(?:src|scripts\/cli)\/.*\.tsx?$/.test(path) && !isTestCode(path))
    .flatMap(([path, imports]) => {
      const writers =
        isExempt(path) || imports.includes(EXPORT_RUN) ? [] : imports.flatMap((to) => WRITERS[to] ?? []);
      const used = writers.filter((name) => new RegExp(`\\b${name}\\b`).test(sourceOf(path)));
      const dialogs = path === DIALOG_OWNER ? [] : imports.filter((to) => DIALOGS.includes(to));
      return [
        ...used.map((name) => `an export must be made with exportRun: ${path} uses ${name}`),
        ...dialogs.map((to) => `only ${DIALOG_OWNER} may open an export dialog: ${path} imports ${to}`),
      ];
    });
}
