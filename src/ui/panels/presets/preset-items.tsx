import { Command } from 'cmdk';
import { Boxes } from 'lucide-react';
import { useText } from '../../kit/i18n.ts';
import { useSessionState } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import { presetVariantsOf } from './choices.ts';

interface PresetItemsProps {
  readonly session: Session;
  readonly close: (run: () => void) => () => void;
  readonly className: string | undefined;
}

/** In the palette: the cluster that is open in another size, or with one add-on more. */
export function PresetItems({ session, close, className }: PresetItemsProps) {
  const t = useText();
  const world = useSessionState((state) => state.world);
  return (
    <Command.Group heading={t('shell.presets.group')}>
      {presetVariantsOf(t, world).map((step) => (
        <Command.Item
          key={step.id}
          className={className}
          value={`${step.name} preset ${step.id}`}
          keywords={[...step.also]}
          onSelect={close(() => void session.changeWorld(step.world))}
        >
          <Boxes size={14} strokeWidth={1.75} aria-hidden />
          <span>
            <strong>{step.name}</strong> {step.why}
          </span>
        </Command.Item>
      ))}
    </Command.Group>
  );
}
