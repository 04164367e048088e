import type { Locale } from '../../../../src/ui/kit/i18n.ts';
import { PREVIEW_SIZE, previewPath } from '../addresses.ts';

export const PRODUCT = 'Kube Orrery';

interface PreviewProps {
  readonly title: string;
  readonly description: string;
  readonly locale: Locale;
  readonly path: string;
  /** The page whose picture it shows. */
  readonly pictureOf: string;
  readonly siteUrl: string | undefined;
}

/** Open Graph takes only absolute addresses. */
export function PreviewTags({ title, description, locale, path, pictureOf, siteUrl }: PreviewProps) {
  return (
    <>
      <meta property="og:type" content="website" />
      <meta property="og:site_name" content={PRODUCT} />
      <meta property="og:title" content={title} />
      <meta property="og:description" content={description} />
      <meta property="og:locale" content={locale === 'en' ? 'en_US' : 'zh_CN'} />
      <meta name="twitter:card" content={siteUrl === undefined ? 'summary' : 'summary_large_image'} />
      {siteUrl !== undefined && (
        <>
          <link rel="canonical" href={siteUrl + path} />
          {/* A link to the app names its place after the `#`, which a preview would drop for this address. */}
          {path !== '' && <meta property="og:url" content={siteUrl + path} />}
          <meta property="og:image" content={siteUrl + previewPath(pictureOf)} />
          <meta property="og:image:width" content={String(PREVIEW_SIZE.width)} />
          <meta property="og:image:height" content={String(PREVIEW_SIZE.height)} />
        </>
      )}
    </>
  );
}
