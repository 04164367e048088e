/** A picture in both layouts, of which the style sheet shows one, and a dial that switches pictures without a script. */
import { Fragment } from 'react';
import type { Frame } from '../../../../src/ui/diagram/frame.ts';
import { textsOf } from '../../../../src/ui/diagram/testing/frame-problems.ts';
import { frameSvg } from '../../../../src/ui/figure/still-svg.ts';
import { useText } from '../../../../src/ui/kit/i18n.ts';
import { CodeText } from '../../../../src/ui/widgets/diagnosis/code-text.tsx';
import type { PageDial, Picture } from '../content/page-step.ts';
import { CaptionText } from './prose.tsx';

const LARGE_FROM_PX = 1000;

function Layout({ frame, className }: { readonly frame: Frame; readonly className: string }) {
  const svg = frameSvg(frame, '', useText().locale, { theme: 'auto', isInline: true });
  // Paper is always light.
  const html = svg.replace('@media (prefers', '@media screen and (prefers');
  // `frameSvg` escapes every text.
  return <div className={className} aria-hidden dangerouslySetInnerHTML={{ __html: html }} />;
}

export function Figure({ picture, value }: { readonly picture: Picture; readonly value?: string }) {
  const t = useText();
  const labels = [...new Set(textsOf(picture.wide))].join(t('site.comma'));
  return (
    <div
      className={picture.wide.size.width > LARGE_FROM_PX ? 'picture large' : 'picture'}
      role="img"
      aria-label={t('site.picture', { labels })}
      data-value={value}
    >
      <Layout className="wide" frame={picture.wide} />
      <Layout className="narrow" frame={picture.narrow} />
    </div>
  );
}

export function Dial({ dial: { caption, setting, start, runs } }: { readonly dial: PageDial }) {
  const t = useText();
  return (
    <div className="experiment">
      <p>
        <b>{t('site.dial')}</b>
        <CaptionText caption={caption} />
      </p>
      <div className="dial" role="radiogroup" aria-labelledby="dial:setting">
        <span id="dial:setting">
          <CodeText text={setting} />
        </span>
        {runs.map(({ value, picture }, i) => (
          <Fragment key={value}>
            <input type="radio" name="dial" id={`dial:${i}`} defaultChecked={value === start} />
            <label htmlFor={`dial:${i}`}>{value}</label>
            <Figure picture={picture} value={value} />
          </Fragment>
        ))}
      </div>
    </div>
  );
}
