import { Camera } from 'lucide-react';
import { type FormEvent, useState } from 'react';
import { type AddOnName, PROXY_MODES, RUNTIMES, withAddOn } from '../../../protocol/presets.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Sheet } from '../../kit/sheet.tsx';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { showsCluster } from '../../session/place.ts';
import { openPreset } from '../../session/places/open-cluster.ts';
import { isLegacyPreset } from '../../storage/worlds.ts';
import {
  baseLabel,
  builtInAddOnsOf,
  baseDescription,
  type PresetChoice,
  presetChoiceOf,
  clusterSizes,
  offeredAddOns,
  worldOfChoice,
} from './choices.ts';
import css from './presets.module.css';
import { RunningCluster } from './running-cluster.tsx';
import { openSnapshot } from '../../session/snapshot-request.ts';
import { AllBranches } from './all-branches.tsx';
import { SavedClusterList } from './saved-cluster-list.tsx';

/** Lists the user's clusters, changes the running one, or opens one with a different size and add-ons. */
export function Presets() {
  const t = useText();
  const session = useSession();
  const hasCluster = useSessionState(showsCluster);
  const open = useSessionState((state) => state.overlay === 'presets');
  return (
    <Sheet
      open={open}
      title={t('shell.presets')}
      onOpenChange={(now) => session.set({ overlay: now ? 'presets' : null })}
    >
      <SavedClusterList />
      <AllBranches />
      <Button
        icon={Camera}
        className={css.snapshot}
        onClick={() => {
          session.set({ overlay: null });
          openSnapshot();
        }}
      >
        {t('shell.snapshot')}
      </Button>
      {hasCluster && <RunningCluster />}
      <PresetForm />
    </Sheet>
  );
}

const isMode = (name: AddOnName): boolean => PROXY_MODES.some((mode) => mode === name);
const isRuntime = (name: AddOnName): boolean => RUNTIMES.some((runtime) => runtime === name);

function PresetForm() {
  const t = useText();
  const session = useSession();
  const world = useSessionState((state) => state.world);
  const isOwn = useSessionState(({ place, guest }) => place.kind === 'playground' && guest === '');
  const isStarting = useSessionState((state) => state.engine === 'starting');
  const here = presetChoiceOf(world);
  const [chosen, setChosen] = useState<PresetChoice>(here);
  const isHere = isOwn && worldOfChoice(chosen) === worldOfChoice(here) && !isLegacyPreset(world);
  const offered: readonly string[] = clusterSizes();
  const sizes = offered.includes(here.base) ? offered : [here.base, ...offered];
  const builtIn = builtInAddOnsOf(chosen.base);
  const without = (gone: (name: AddOnName) => boolean) => chosen.addOns.filter((name) => !gone(name));
  const submit = (event: FormEvent) => {
    event.preventDefault();
    session.set({ overlay: null });
    void openPreset(session, worldOfChoice(chosen));
  };
  return (
    <form className={css.form} onSubmit={submit}>
      <h3>{t('shell.presets.another')}</h3>
      <fieldset>
        <legend>{t('shell.presets.size')}</legend>
        {sizes.map((base) => (
          <Choice
            key={base}
            type="radio"
            name={baseLabel(t, base)}
            why={baseDescription(t, base)}
            on={base === chosen.base}
            onChange={() => setChosen({ ...chosen, base })}
          />
        ))}
      </fieldset>
      <fieldset>
        <legend>{t('shell.presets.addOns')}</legend>
        {offeredAddOns()
          .filter((name) => !isMode(name) && !isRuntime(name))
          .map((name) => (
            <Choice
              key={name}
              type="checkbox"
              name={t(`shell.preset.${name}`)}
              why={t(`shell.preset.${name}.why`)}
              on={chosen.addOns.includes(name) || builtIn.includes(name)}
              isFixed={builtIn.includes(name)}
              onChange={(on) =>
                setChosen({
                  ...chosen,
                  addOns: on ? withAddOn(chosen.addOns, name) : without((one) => one === name),
                })
              }
            />
          ))}
      </fieldset>
      <div className={css.row}>
        <span>
          {t('shell.presets.proxy')}
          <small>{t('shell.presets.proxy.hint')}</small>
        </span>
        <SegmentedControl
          label={t('shell.presets.proxy')}
          value={chosen.addOns.find(isMode) ?? 'iptables'}
          onChange={(mode) =>
            setChosen({
              ...chosen,
              addOns: mode === 'iptables' ? without(isMode) : withAddOn(chosen.addOns, mode),
            })
          }
          options={[
            { id: 'iptables', label: 'iptables' },
            ...PROXY_MODES.map((id) => ({ id, label: t(`shell.preset.${id}`) })),
          ]}
        />
      </div>
      <div className={css.row}>
        <span>
          {t('shell.presets.runtime')}
          <small>{t('shell.presets.runtime.hint')}</small>
        </span>
        <select
          aria-label={t('shell.presets.runtime')}
          value={chosen.addOns.find(isRuntime) ?? 'containerd'}
          onChange={(event) => {
            const runtime = RUNTIMES.find((name) => name === event.currentTarget.value);
            const addOns = runtime === undefined ? without(isRuntime) : withAddOn(chosen.addOns, runtime);
            setChosen({ ...chosen, addOns });
          }}
        >
          <option value="containerd">containerd</option>
          {RUNTIMES.map((name) => (
            <option key={name} value={name}>
              {t(`shell.preset.${name}`)}
            </option>
          ))}
        </select>
      </div>
      <div className={css.end}>
        <small role="status">{t(isHere ? 'shell.presets.isOpen' : 'shell.presets.opens')}</small>
        <Button type="submit" look="primary" disabled={isHere || isStarting}>
          {t('shell.presets.open')}
        </Button>
      </div>
    </form>
  );
}

interface ChoiceProps {
  readonly type: 'radio' | 'checkbox';
  readonly name: string;
  readonly why: string;
  readonly on: boolean;
  readonly isFixed?: boolean;
  readonly onChange: (on: boolean) => void;
}

function Choice({ type, name, why, on, isFixed, onChange }: ChoiceProps) {
  return (
    <label className={css.choice}>
      <input
        type={type}
        name={type === 'radio' ? 'size' : undefined}
        checked={on}
        disabled={isFixed}
        onChange={(event) => onChange(event.currentTarget.checked)}
      />
      <span>
        {name}
        {why !== '' && <small>{why}</small>}
      </span>
    </label>
  );
}
