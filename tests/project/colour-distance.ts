/** How far apart two colours (`#rrggbb`) look, with and without a deficiency of colour vision. */

type Triple = readonly [number, number, number];
type Matrix = readonly [Triple, Triple, Triple];

/** On linear RGB, at full severity: Machado, Oliveira and Fernandes, 2009. */
const SEEN_WITH = {
  'usual sight': [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protanopia: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deuteranopia: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritanopia: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
} as const satisfies Readonly<Record<string, Matrix>>;

export type ColourVision = keyof typeof SEEN_WITH;
export const COLOUR_VISIONS = Object.keys(SEEN_WITH) as readonly ColourVision[];

/** sRGB to XYZ, each row divided by the white of D65. */
const TO_XYZ: Matrix = [
  [0.43395, 0.37621, 0.18984],
  [0.21267, 0.71516, 0.07217],
  [0.01776, 0.10948, 0.87276],
];

const each = ([a, b, c]: Triple, change: (part: number) => number): Triple => [
  change(a),
  change(b),
  change(c),
];
const dot = (one: Triple, other: Triple) => one[0] * other[0] + one[1] * other[1] + one[2] * other[2];
const times = ([a, b, c]: Matrix, colour: Triple): Triple => [dot(a, colour), dot(b, colour), dot(c, colour)];

function linear(colour: string): Triple {
  return each([1, 3, 5], (at) => {
    const part = Number.parseInt(colour.slice(at, at + 2), 16) / 255;
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
  });
}

/** As WCAG 2.2 defines it, from 1 to 21. */
export function contrast(one: string, other: string): number {
  const lights = [one, other].map((colour) => dot([0.2126, 0.7152, 0.0722], linear(colour)) + 0.05);
  return Math.max(...lights) / Math.min(...lights);
}

function lab(colour: string, sight: ColourVision): Triple {
  const seen = each(times(SEEN_WITH[sight], linear(colour)), (part) => Math.min(1, Math.max(0, part)));
  const [x, y, z] = each(times(TO_XYZ, seen), (part) =>
    part > 216 / 24_389 ? Math.cbrt(part) : ((24_389 / 27) * part + 16) / 116,
  );
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)];
}

const DEGREE = Math.PI / 180;
const cos = (degrees: number) => Math.cos(degrees * DEGREE);
const sin = (degrees: number) => Math.sin(degrees * DEGREE);
const vivid = (chroma: number) => Math.sqrt(chroma ** 7 / (chroma ** 7 + 25 ** 7));

/** CIEDE2000 of two colours in L*a*b*. About 1 is the least that is seen side by side. */
export function ciede2000([l1, a1, b1]: Triple, [l2, a2, b2]: Triple): number {
  const stretch = 1.5 - vivid((Math.hypot(a1, b1) + Math.hypot(a2, b2)) / 2) / 2;
  const polar = (a: number, b: number) =>
    [Math.hypot(a * stretch, b), (Math.atan2(b, a * stretch) / DEGREE + 360) % 360] as const;
  const [c1, h1] = polar(a1, b1);
  const [c2, h2] = polar(a2, b2);
  const turn = ((h2 - h1 + 540) % 360) - 180;
  const [l, c, h] = [(l1 + l2) / 2 - 50, (c1 + c2) / 2, (h1 + turn / 2 + 360) % 360];
  const t = 1 - 0.17 * cos(h - 30) + 0.24 * cos(2 * h) + 0.32 * cos(3 * h + 6) - 0.2 * cos(4 * h - 63);
  const light = (l2 - l1) / (1 + (0.015 * l * l) / Math.sqrt(20 + l * l));
  const chroma = (c2 - c1) / (1 + 0.045 * c);
  const hue = (2 * Math.sqrt(c1 * c2) * sin(turn / 2)) / (1 + 0.015 * c * t);
  const blue = -2 * vivid(c) * sin(60 * Math.exp(-(((h - 275) / 25) ** 2)));
  return Math.sqrt(light ** 2 + chroma ** 2 + hue ** 2 + blue * chroma * hue);
}

export const distance = (one: string, other: string, sight: ColourVision): number =>
  ciede2000(lab(one, sight), lab(other, sight));
