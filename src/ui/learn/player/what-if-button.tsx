/** The button that opens the what-if run for a misconception. */
import { Split } from 'lucide-react';
import { useEffect, useState } from 'react';
import { openCounterexample } from '../../../lessons/counterexamples.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { openWhatIfRun } from './what-if-run.ts';
import css from './player.module.css';

/** Offers to see for oneself what would be if a misconception were true; nothing where it has no counter-world. */
export function WhatIfButton({ misconception }: { readonly misconception: string }) {
  const t = useText();
  const session = useSession();
  const [scene, setScene] = useState<Lesson | null>(null);
  useEffect(() => {
    let isWanted = true;
    void openCounterexample(misconception).then((found) => {
      if (isWanted) setScene(found ?? null);
    });
    return () => {
      isWanted = false;
    };
  }, [misconception]);
  if (scene === null) return null;
  return (
    <Button className={css.whatIf} icon={Split} onClick={() => void openWhatIfRun(session, misconception)}>
      {scene.texts[t.locale].title}
    </Button>
  );
}
