import { gapName, gapsOf } from '../../../../kube/support/gaps.ts';
import { useText } from '../../../kit/i18n.ts';
import { useRelations } from '../../../widgets/objects/use-relations.ts';
import css from './diagnosis.module.css';

/** A workload and its Pods have the same gaps, under longer and shorter paths. */
const shorten = (name: string): string =>
  name.replace(/^.*\.template\./, '').replace(/^metadata\.annotations\[(.*)\]/, '$1');

/** Lists what the subjects use that is not simulated, so that the verdict below is not taken on trust. */
export function GapNotice({ subjects }: { readonly subjects: readonly string[] }) {
  const t = useText();
  const { index } = useRelations();
  const names = subjects.flatMap((key) => {
    const object = index.get(key);
    return object ? gapsOf(object).map(gapName).map(shorten) : [];
  });
  if (names.length === 0) return null;
  return (
    <div className={css.gaps} role="note">
      <b>{t('object.diagnosis.gaps')}</b>
      {[...new Set(names)].map((name) => (
        <code key={name}>{name}</code>
      ))}
    </div>
  );
}
