/** The map's layers and components, drawn from the Architecture view's sample cluster. */
import { ARCHITECTURE_LAYERS } from '../../../../src/protocol/step-view.ts';
import { MAP_CANVAS } from '../../../../src/ui/architecture/tour-pictures/locator.ts';
import { TOUR, TOUR_CHAPTERS, type TourComponent } from '../../../../src/ui/architecture/tour.ts';
import type { Translate } from '../../../../src/ui/kit/i18n.ts';
import { architectureClips, type CaptionedClip } from '../../../screens/clip-pictures.ts';
import type { Caption, Picture } from './page-step.ts';
import { cropped } from './picture.ts';

export interface MapLayer extends Caption {
  readonly id: (typeof ARCHITECTURE_LAYERS)[number];
  readonly picture: Picture;
  /** In the order of their numbers in the picture. */
  readonly stops: readonly Caption[];
}

export interface MapComponent extends Caption {
  readonly id: TourComponent;
  readonly inside: Caption;
  readonly picture: Picture;
}

export interface MapContent {
  readonly overview: Picture;
  readonly layers: readonly MapLayer[];
  readonly chapters: readonly {
    readonly name: (typeof TOUR_CHAPTERS)[number]['name'];
    readonly components: readonly MapComponent[];
  }[];
}

const PHONE_CANVAS = { width: 400, height: 620 };

const drawn = ({ clip }: CaptionedClip): Picture => ({
  wide: cropped(clip.frameOn(MAP_CANVAS)),
  narrow: cropped(clip.frameOn(PHONE_CANVAS)),
});

export async function readMap(): Promise<(t: Translate) => MapContent> {
  const all = await architectureClips();
  return (t) => {
    const clipsOf = (name: string) => all.get(name)?.(t) ?? [];
    const tour = clipsOf('tour');
    const componentAt = (i: number): readonly MapComponent[] => {
      const [step, onMap, opened] = [TOUR[i], tour[i - 1], tour[i]];
      if (!step?.isOpen || step.id === 'all' || !onMap || !opened) return [];
      return [{ id: step.id, ...onMap.step, inside: opened.step, picture: drawn(opened) }];
    };
    return {
      overview: drawn(clipsOf('overview')[0] as CaptionedClip),
      layers: ARCHITECTURE_LAYERS.map((id) => {
        const clips = clipsOf(id);
        // The whole path follows its stops.
        const whole = clips.at(-1) as CaptionedClip;
        // The federation's path begins with an introduction, which has no number.
        const stops = clips.slice(id === 'federation' ? 1 : 0, -1);
        return { id, ...whole.step, picture: drawn(whole), stops: stops.map(({ step }) => step) };
      }),
      chapters: TOUR_CHAPTERS.map(({ name, steps }) => ({
        name,
        components: steps.flatMap(componentAt),
      })).filter(({ components }) => components.length > 0),
    };
  };
}
