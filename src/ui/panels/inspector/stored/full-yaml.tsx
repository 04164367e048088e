import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useMemo, useState } from 'react';
import { outputObject, printYaml } from '../../../../kube/printers/yaml-json.ts';
import { IconButton } from '../../../kit/button.tsx';
import { CopyButton } from '../../../kit/copy-button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { SegmentedControl } from '../../../kit/tabs.tsx';
import { useSession } from '../../../session/hooks.ts';
import { diffLines } from '../../../widgets/diff/diff-lines.ts';
import { DiffBody, PlainBody } from '../body-view.tsx';
import css from '../panel.module.css';
import { useHiddenValues } from '../secrets/use-hidden-values.tsx';
import type { Version } from '../versions/writes.ts';

/** As `kubectl get -o yaml` prints it. */
const yamlOf = (version: Version | undefined): string =>
  version === undefined ? '' : printYaml(outputObject([version.object], false));

interface FullYamlProps {
  readonly versions: readonly Version[];
  readonly index: number;
  readonly onChoose: (index: number) => void;
}

/** An object's YAML or its latest change, with buttons for the previous and the next version. */
export function FullYaml({ versions, index, onChoose }: FullYamlProps) {
  const t = useText();
  const session = useSession();
  const { trace, playhead } = session;
  const [wanted, setView] = useState<'yaml' | 'diff'>('yaml');
  const shown = versions[index];
  const before = versions[index - 1];
  const view = before === undefined ? 'yaml' : wanted;
  const text = useMemo(() => yamlOf(shown), [shown]);
  const diff = useMemo(() => (before === undefined ? [] : diffLines(yamlOf(before), text)), [before, text]);
  const body = useHiddenValues({ text, diff }, { isOfSecret: shown?.object.kind === 'Secret' });
  const hasAllVersions = (versions[1]?.atUs ?? Number.POSITIVE_INFINITY) >= trace.startUs;
  // Before its start, the trace has only the first and the latest version. Going there loads the others.
  const gapUs = before && shown && shown.atUs < trace.startUs ? shown.atUs - 1 : undefined;
  const showOlder = () => {
    if (gapUs === undefined) return onChoose(index - 1);
    playhead.pause();
    playhead.seek(gapUs);
  };
  const options = [
    { id: 'yaml' as const, label: t('inspector.object.yaml') },
    {
      id: 'diff' as const,
      label: t('inspector.body.diff', { n: diff.filter(({ sign }) => sign !== ' ').length }),
    },
  ];
  return (
    <>
      <div className={css.caption}>
        {!trace.imported && (
          <>
            <IconButton
              icon={ChevronLeft}
              label={t('inspector.object.older')}
              disabled={before === undefined}
              onClick={showOlder}
            />
            <IconButton
              icon={ChevronRight}
              label={t('inspector.object.newer')}
              disabled={index >= versions.length - 1}
              onClick={() => onChoose(index + 1)}
            />
          </>
        )}
        <h3>
          {t(hasAllVersions && !trace.imported ? 'inspector.object.version' : 'inspector.object.stored', {
            at: index + 1,
            of: versions.length,
          })}
        </h3>
        {before && (
          <SegmentedControl label={t('inspector.body')} options={options} value={view} onChange={setView} />
        )}
        <CopyButton text={text} label={t('evidence.copy')} />
      </div>
      {view === 'diff' && gapUs !== undefined && <p className={css.subtitle}>{t('inspector.object.gap')}</p>}
      {body.toggle}
      <div className={css.raw}>
        {view === 'yaml' ? <PlainBody text={body.text} /> : <DiffBody lines={body.diff} />}
      </div>
    </>
  );
}
