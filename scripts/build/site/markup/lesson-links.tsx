import { useText } from '../../../../src/ui/kit/i18n.ts';
import { lessonPath } from '../addresses.ts';
import { catalog } from '../content/catalog.ts';
import { useLinks } from './links.ts';

/** A labelled line of links to lessons, or nothing without any. */
export function LessonLinks({
  label,
  ids = [],
}: {
  readonly label: string;
  readonly ids: readonly string[] | undefined;
}) {
  const { locale } = useText();
  const { page } = useLinks();
  const entries = ids.flatMap((id) => catalog().find((entry) => entry.id === id) ?? []);
  if (entries.length === 0) return null;
  return (
    <p className="related">
      <span>{label}</span>
      {entries.map(({ id, title }) => (
        <a key={id} href={page(lessonPath(id))}>
          {title[locale]}
        </a>
      ))}
    </p>
  );
}
