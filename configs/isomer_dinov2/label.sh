#!/bin/sh
# Creates the data of isomer_dinov2.yaml; run it again to continue.   usage: label.sh SOURCES DATA
# SOURCES has the pictures in free/<set>, the clips in clips, and static/ccp, video/omnimatte and video/davis-train.
set -eu
lists=$(dirname "$(realpath "$0")") sources=$(realpath "$1")
mkdir -p "$2" && cd "$2"

link() {  # LIST FROM TO
    mkdir -p "$3"
    while read -r file; do ln -sf "$sources/$2/$file" "$3/"; done < "$lists/$1.txt"
}
label() {
    python -m isomer.recipes.label_clips "$@" --drop "$lists/dropped.txt"
}

link backgrounds free backgrounds
link flickr free unlabelled/flickr
link clips clips unlabelled/clips
for folder in static/ccp video/omnimatte video/davis-train; do ln -sfn "$sources/$folder" "${folder#*/}"; done

# The masks up to these limits have been checked on their sheets. Check the others before you raise one.
label unlabelled/clips clips
label unlabelled/flickr flickr --kind any
label "$sources/free/coco" coco --kind any
label "$sources/free/pets" pets --kind animal --limit 250
label "$sources/free/openimages" openimages --kind animal --limit 160
label "$sources/free/products" products --kind thing
label "$sources/free/portraits" portraits --kind near --limit 90
label "$sources/free/clothes" clothes --kind thing --limit 30
label "$sources/free/flowers" flowers --kind thing --limit 25
python -m isomer.recipes.draw_shapes backgrounds shapes

# The people of the clips serve as cutouts too: they have more poses than those in the photographs.
rm -rf people && mkdir -p people/images people/masks
for mask in clips/near_*/masks/*.png clips/person_*/masks/*.png; do
    clip=${mask%/masks/*} frame=$(basename "$mask" .png)
    cp "$mask" "people/masks/${clip#clips/}_$frame.png"
    cp "$clip/frames/$frame.jpg" "people/images/${clip#clips/}_$frame.jpg"
done
