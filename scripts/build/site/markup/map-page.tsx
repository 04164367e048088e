/** The map: its overview, a path for each layer, and each component from the inside. */
import { LESSONS } from '../../../../src/ui/architecture/card-lessons.ts';
import { useText } from '../../../../src/ui/kit/i18n.ts';
import { CodeText } from '../../../../src/ui/widgets/diagnosis/code-text.tsx';
import type { MapComponent, MapContent, MapLayer } from '../content/map.ts';
import { Document } from './document.tsx';
import { Figure } from './figure.tsx';
import { LessonLinks } from './lesson-links.tsx';
import { useLinks } from './links.ts';
import { CaptionText, PlayLink, sentenceGapOf } from './prose.tsx';

/** The tour's texts use these names too. */
const OPEN_NODE = { node: 'node-1', name: 'containerd' };

function Layer({ layer: { id, what, why, picture, stops } }: { readonly layer: MapLayer }) {
  return (
    <section id={`${id}-path`}>
      <h3>
        <CodeText text={what} />
      </h3>
      <p>{why && <CodeText text={why} />}</p>
      <Figure picture={picture} />
      <ol className="stops">
        {stops.map((stop, i) => (
          <li key={i}>
            <CaptionText caption={stop} />
          </li>
        ))}
      </ol>
    </section>
  );
}

function Component({ component: { id, what, why, inside, picture } }: { readonly component: MapComponent }) {
  const t = useText();
  const stopped = { code: `architecture.stopped.${id}`, params: OPEN_NODE };
  return (
    <section id={id}>
      <h3>
        <CodeText text={what} />
      </h3>
      <p>
        {why && <CodeText text={why} />}
        {sentenceGapOf(t)}
        {t.has(stopped.code) && t.say(stopped)}
      </p>
      <Figure picture={picture} />
      <p className="inside">
        <CaptionText caption={inside} />
      </p>
      <LessonLinks label={t('site.map.lessons')} ids={LESSONS[id]} />
    </section>
  );
}

export function MapPage({ map: { overview, layers, chapters } }: { readonly map: MapContent }) {
  const t = useText();
  const [title, line] = [t('site.map.title'), t('site.map.line')];
  const open = <PlayLink href={useLinks().app('?view=architecture')}>{t('site.map.open')}</PlayLink>;
  return (
    <Document className="map" title={title} description={line}>
      <header className="title">
        <h1>{title}</h1>
        <p>{line}</p>
        <div className="start">{open}</div>
      </header>
      <Figure picture={overview} />
      <p className="inside">
        <CaptionText
          caption={{ what: { code: 'architecture.layer.overview.what' }, why: { code: 'site.map.overview' } }}
        />
      </p>
      <nav className="chips" aria-label={t('site.map.contents')}>
        <a href="#paths">{t('site.map.paths')}</a>
        {chapters.map(({ name }) => (
          <a key={name} href={`#${name}`}>
            {t(`architecture.tour.chapter.${name}`)}
          </a>
        ))}
      </nav>
      <section id="paths" className="chapter">
        <h2>{t('site.map.paths')}</h2>
        {layers.map((layer) => (
          <Layer key={layer.id} layer={layer} />
        ))}
      </section>
      {chapters.map(({ name, components }) => (
        <section key={name} id={name} className="chapter">
          <h2>{t(`architecture.tour.chapter.${name}`)}</h2>
          {components.map((component) => (
            <Component key={component.id} component={component} />
          ))}
        </section>
      ))}
      <div className="start">{open}</div>
    </Document>
  );
}
