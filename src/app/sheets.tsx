import { lazy, Suspense } from 'react';
import { useSessionState } from '../ui/session/hooks.ts';
import type { SessionState } from '../ui/session/state.ts';
import { useTypeAhead } from '../ui/widgets/type-ahead.ts';

// The first picture needs none of them: each comes when it is asked for.
const Palette = lazy(async () => ({ default: (await import('./palette/palette.tsx')).Palette }));
const Shortcuts = lazy(async () => ({
  default: (await import('./palette/shortcuts.tsx')).Shortcuts,
}));
const Settings = lazy(async () => ({
  default: (await import('./palette/settings.tsx')).Settings,
}));
const Presets = lazy(async () => ({
  default: (await import('../ui/panels/presets/presets.tsx')).Presets,
}));
const GoTo = lazy(async () => ({ default: (await import('../ui/panels/go-to/go-to.tsx')).GoTo }));
const BookmarkSheet = lazy(async () => ({
  default: (await import('../ui/panels/go-to/bookmark-sheet.tsx')).BookmarkSheet,
}));
const ShareSheet = lazy(async () => ({
  default: (await import('./share/share-sheet.tsx')).ShareSheet,
}));
const QrCodeSheet = lazy(async () => ({
  default: (await import('./share/qr-code-sheet.tsx')).QrCodeSheet,
}));
const LessonEditor = lazy(async () => ({
  default: (await import('../ui/learn/editor/lesson-editor.tsx')).LessonEditor,
}));
const LabMaker = lazy(async () => ({ default: (await import('../ui/labs/maker/lab-maker.tsx')).LabMaker }));
const ExportSheet = lazy(async () => ({
  default: (await import('./share/export-sheet.tsx')).ExportSheet,
}));
const Blackout = lazy(async () => ({
  default: (await import('./palette/blackout.tsx')).Blackout,
}));
const ConnectSheet = lazy(async () => ({
  default: (await import('../ui/panels/terminal/connect-sheet.tsx')).ConnectSheet,
}));
const NoticesSheet = lazy(async () => ({
  default: (await import('../ui/panels/notices/notices-sheet.tsx')).NoticesSheet,
}));
const PlaylistSheet = lazy(async () => ({
  default: (await import('../ui/lecture/playlist/playlist-sheet.tsx')).PlaylistSheet,
}));
const MovePad = lazy(async () => ({
  default: (await import('../ui/canvas/input/move-pad.tsx')).MovePad,
}));

const sheets = {
  palette: Palette,
  shortcuts: Shortcuts,
  settings: Settings,
  presets: Presets,
  'go-to': GoTo,
  mark: BookmarkSheet,
  share: ShareSheet,
  code: QrCodeSheet,
  'lesson-maker': LessonEditor,
  'lab-maker': LabMaker,
  'take-home': ExportSheet,
  arrange: MovePad,
  black: Blackout,
  connect: ConnectSheet,
  notices: NoticesSheet,
  playlists: PlaylistSheet,
} as const satisfies Record<NonNullable<SessionState['overlay']>, unknown>;

/** The sheet that lies over the page, if any. */
export function Sheets() {
  const overlay = useSessionState((state) => state.overlay);
  useTypeAhead();
  if (overlay === null) return null;
  const Sheet = sheets[overlay];
  return (
    <Suspense fallback={null}>
      <Sheet />
    </Suspense>
  );
}
