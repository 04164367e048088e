/** The row of the export sheet that saves the map as SVG or PNG. */
import { Download, Image } from 'lucide-react';
import { useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { formatClock } from '../../kit/template.ts';
import { exportFileName } from '../../storage/export/file-name.ts';
import { useSession } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import { type OffscreenMap, openOffscreenMap, type OffscreenSize } from './offscreen-map.tsx';
import { svgToPng, svgFile } from './image-files.ts';
import { ExportRow, type ExportRowProps } from './export-row.tsx';
import { saveFile } from '../../kit/save-file.ts';

type Size = 'page' | 'slide' | 'full';
const SIZES: readonly Size[] = ['page', 'slide', 'full'];
const SLIDE: OffscreenSize = { width: 1280, height: 720 };
/** A wall has more room than this; a file that opens has not. */
const SIDE_MAX = 6_000;
/** px of a PNG for one of the page: sharp on paper and on good screens. */
const PNG_SCALE = 3;

const sizeOnPage = (): OffscreenSize => {
  const map = document.querySelector('#map [role="application"]')?.getBoundingClientRect();
  return map === undefined || map.width < 200
    ? SLIDE
    : { width: Math.round(map.width), height: Math.round(map.height) };
};

/** Makes room until every word stands at the size that it was set in. With more room the map may say more: so it is asked twice. */
async function growToFull(stage: OffscreenMap): Promise<void> {
  for (let size = SLIDE, i = 0; i < 2 && stage.zoom() < 1; i += 1) {
    const more = Math.min(1.04 / stage.zoom(), SIDE_MAX / size.width, SIDE_MAX / size.height);
    size = { width: Math.ceil(size.width * more), height: Math.ceil(size.height * more) };
    await stage.resize(size);
  }
}

/** The map at the playhead as an SVG element. */
async function takePicture(session: Session, size: Size): Promise<SVGSVGElement> {
  const stage = await openOffscreenMap(session, {
    size: size === 'page' ? sizeOnPage() : SLIDE,
    look: 'light',
    hasPagePace: true,
  });
  try {
    if (size === 'full') await growToFull(stage);
    await stage.show(session.playhead.us);
    return stage.svg(size === 'full' ? 'drawn' : 'whole');
  } finally {
    stage.close();
  }
}

export function ImageRow({ run: { title }, onProblem }: ExportRowProps) {
  const t = useText();
  const session = useSession();
  const [size, setSize] = useState<Size>('slide');
  const [isMaking, setIsMaking] = useState(false);
  const us = Math.floor(session.playhead.us);
  // A clock that breaks over two lines reads like two numbers.
  const clock = formatClock(us).replaceAll(' ', '\u00a0');
  const save = async (kind: 'svg' | 'png'): Promise<void> => {
    setIsMaking(true);
    try {
      const svg = await takePicture(session, size);
      const text = await svgFile(svg, t('takeHome.picture.name', { title, clock }));
      const name = exportFileName(title, 'map', { fromUs: us, toUs: us }, kind);
      const { width, height } = svg.viewBox.baseVal;
      if (kind === 'svg') saveFile(name, text, 'image/svg+xml');
      else saveFile(name, await svgToPng(text, { width, height, scale: PNG_SCALE }));
      onProblem('');
    } catch (error) {
      onProblem(t('takeHome.failed', { reason: error instanceof Error ? error.message : String(error) }));
    } finally {
      setIsMaking(false);
    }
  };
  return (
    <ExportRow
      icon={Image}
      title={t('takeHome.picture')}
      line={isMaking ? t('takeHome.making') : t('takeHome.picture.line', { clock })}
      choice={
        <SegmentedControl
          small
          label={t('takeHome.size')}
          options={SIZES.map((id) => ({ id, label: t(`takeHome.size.${id}`) }))}
          value={size}
          onChange={setSize}
        />
      }
    >
      {(['svg', 'png'] as const).map((kind) => (
        <Button
          key={kind}
          icon={Download}
          disabled={isMaking}
          onClick={() => void save(kind)}
          aria-label={`${t('takeHome.picture')}, ${kind.toUpperCase()}`}
        >
          {kind.toUpperCase()}
        </Button>
      ))}
    </ExportRow>
  );
}
