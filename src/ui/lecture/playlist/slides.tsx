/** A playlist as printable slides, one per page. */
import { Printer } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import paper from '../../panels/export/paper.module.css';
import { PrintPreview, SvgHost } from '../../panels/export/print-preview.tsx';
import { useSession } from '../../session/hooks.ts';
import '../../storage/export/texts.ts';
import { collectSlides, type Slide } from './collect-slides.ts';
import { type Playlist, textIn } from './playlist.ts';
import css from './slides.module.css';

export function Slides({ playlist, onClose }: { readonly playlist: Playlist; readonly onClose: () => void }) {
  const t = useText();
  const session = useSession();
  const [items, setItems] = useState<readonly (readonly Slide[])[]>([]);
  const [failure, setFailure] = useState('');
  const [layout, setLayout] = useState<'slides' | 'notes'>('slides');
  useEffect(() => {
    const stop = new AbortController();
    const onItem = (slides: readonly Slide[]) => setItems((done) => [...done, slides]);
    collectSlides(session, playlist, { onItem, signal: stop.signal }).catch((error: unknown) =>
      setFailure(String(error)),
    );
    return () => stop.abort();
  }, [session, playlist]);
  const isDone = items.length === playlist.items.length;
  const title = textIn(playlist.title, t.locale);
  const bar = (
    <>
      <span role="status">
        {failure !== '' && t('playlist.bad.failed', { reason: failure })}
        {failure === '' &&
          !isDone &&
          t('playlist.slides.progress', { at: items.length + 1, n: playlist.items.length })}
        {isDone && t('playlist.slides.count', { n: items.flat().length })}
      </span>
      <SegmentedControl
        small
        label={t('playlist.field.notes')}
        value={layout}
        onChange={setLayout}
        options={[
          { id: 'slides', label: t('playlist.slides.plain') },
          { id: 'notes', label: t('playlist.slides.notes') },
        ]}
      />
      <Button look="primary" icon={Printer} disabled={!isDone} onClick={() => window.print()}>
        {t('playlist.slides.print')}
      </Button>
    </>
  );
  return (
    <PrintPreview title={title} bar={bar} onClose={onClose}>
      <style>{`@page { size: ${layout === 'notes' ? 'portrait' : 'landscape'}; margin: 12mm; }`}</style>
      {items.flat().map((slide, i) => (
        // oxlint-disable-next-line react/no-array-index-key -- slides are only ever appended
        <Page key={i} slide={slide} footer={`${title} · ${i + 1}`} hasNotes={layout === 'notes'} />
      ))}
    </PrintPreview>
  );
}

interface PageProps {
  readonly slide: Slide;
  readonly footer: string;
  readonly hasNotes: boolean;
}

function Page({ slide: { heading, what, why, picture, notes }, footer, hasNotes }: PageProps) {
  return (
    <article className={`${paper.paper} ${css.page}`} data-notes={hasNotes}>
      <div className={css.slide} data-title={picture === null}>
        {heading !== '' && <p className={css.heading}>{heading}</p>}
        {picture !== null && <SvgHost svg={picture} label={what} />}
        <h3>{what}</h3>
        <p className={css.why}>{why}</p>
        <footer>{footer}</footer>
      </div>
      {hasNotes && <p className={css.notes}>{notes.filter((text) => text.trim() !== '').join('\n\n')}</p>}
    </article>
  );
}
