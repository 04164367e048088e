import { useState } from 'react';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { BrokenReason } from '../../../kube/relations/relation.ts';
import { type Translate, useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { nameInKey } from '../../narration/event-text.ts';
import { highlightHandlers } from '../../session/highlight.ts';
import { useSession } from '../../session/hooks.ts';
import { objectSelection } from '../../session/inspection.ts';
import { KindIcon } from '../../widgets/objects/kind-icon.tsx';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import { podsOf } from '../../trace/pods-of.ts';
import { useRelations } from '../../widgets/objects/use-relations.ts';
import css from './inspector.module.css';
import own from './object.module.css';
import { relatedGroups } from './related-groups.ts';
import { Section } from './section.tsx';
import { kindOfKey } from './subject.ts';

const SHOWN_MAX = 6;

export function useRelatedGroups(id: string): ReturnType<typeof relatedGroups> {
  const { index, relations } = useRelations();
  // A Service's endpoints have a section of their own.
  const groups = relatedGroups(id, relations).filter(
    ({ name }) => name !== 'selects' || !id.startsWith('services/'),
  );
  const pods = id.startsWith('nodes/') ? podsOf(id, index, relations) : [];
  if (pods.length > 0) groups.unshift({ name: 'hosts', entries: pods.map((key) => ({ key })) });
  return groups;
}

/** Links to the objects that this one owns, selects or references, and the reverse. */
export function RelatedObjects({ id }: { readonly id: string }) {
  const t = useText();
  const { index } = useRelations();
  const [expanded, setExpanded] = useState('');
  const groups = useRelatedGroups(id);
  if (groups.length === 0) return null;
  return (
    <Section title={t('object.related')}>
      {groups.map(({ name, entries }) => {
        const shown = expanded === name ? entries : entries.slice(0, SHOWN_MAX);
        return (
          <div key={name} className={own.group}>
            <h4>{t(`object.related.${name}`)}</h4>
            {shown.map(({ key, broken }) => (
              <ObjectLink key={key} id={key} object={index.get(key)} broken={broken} />
            ))}
            {shown.length < entries.length && (
              <button type="button" className={css.link} onClick={() => setExpanded(name)}>
                {t('object.related.all', { n: entries.length })}
              </button>
            )}
          </div>
        );
      })}
    </Section>
  );
}

function brokenText(broken: BrokenReason, t: Translate): string {
  switch (broken.reason) {
    case 'no-match':
      return t('object.broken.selector', { selector: broken.selector });
    case 'not-found':
      return t('object.notFound');
    case 'no-key':
      return t('object.broken.key', { key: broken.key });
    case 'no-port':
      return t('object.broken.port', { port: broken.port });
  }
}

interface ObjectLinkProps {
  readonly id: string;
  readonly object: KubeObject | undefined;
  readonly broken: BrokenReason | undefined;
}

function ObjectLink({ id, object, broken }: ObjectLinkProps) {
  const t = useText();
  const session = useSession();
  const status = broken
    ? ({ glyph: 'failed', word: brokenText(broken, t) } as const)
    : object && objectStatus(object);
  const glyph = status && <StatusGlyph tiny status={status.glyph} word={status.word} />;
  if (id === '') return <div className={css.line}>{glyph}</div>;
  const kind = object?.kind ?? kindOfKey(id);
  return (
    <button
      type="button"
      className={own.related}
      onClick={() => session.select(objectSelection(id))}
      {...highlightHandlers(session, [id])}
    >
      <KindIcon kind={kind} size={14} />
      <span className={own.relatedName}>
        <span className="t3">{kind}</span> <bdi>{nameInKey(id)}</bdi>
      </span>
      {glyph}
    </button>
  );
}
