#!/bin/sh
# Creates the data of isomer_dinov2.yaml; run it again to continue.   usage: label.sh SOURCES DATA
# SOURCES has the pictures in free/<set>, the clips in clips, and static/ccp, static/ccp-large, video/omnimatte and video/davis-train.
# The files in review have what was rejected or corrected on the sheets of each set.
set -eu
lists=$(dirname "$(realpath "$0")") sources=$(realpath "$1")
mkdir -p "$2" && cd "$2"

link() {  # LIST FROM TO
    mkdir -p "$3"
    while read -r file; do ln -sf "$sources/$2/$file" "$3/"; done < "$lists/$1.txt"
}
label() {  # SET OPTIONS...
    name=$1 from=unlabelled/$1 review=$lists/review/$1.txt
    shift
    [ -d "$from" ] || from=$sources/free/$name
    [ ! -f "$review" ] || set -- "$@" --review "$review"
    # The repository keeps the checked masks without their pictures, because they take hours. To add a set:
    #   tar -cJf checkpoints/labels/SET.tar.xz -C DATA/SET --exclude images --exclude frames --exclude 'sheet_*' --exclude .features .
    finished=$lists/../../checkpoints/labels/$name.tar.xz
    if [ -f "$finished" ] && [ ! -d "$name" ]; then
        rm -rf "$name.part" && mkdir "$name.part" && tar -xf "$finished" -C "$name.part" && mv "$name.part" "$name"
    fi
    python -m isomer.recipes.label_clips "$from" "$name" "$@"
}

link backgrounds free backgrounds
link flickr free unlabelled/flickr
link groceries free unlabelled/groceries
link clips clips unlabelled/clips
for folder in static/ccp static/ccp-large video/omnimatte video/davis-train; do ln -sfn "$sources/$folder" "${folder#*/}"; done

label holding --kind person --teacher facebook/sam2.1-hiera-large
label things --kind thing
label coco --kind any
label flickr --kind any
label groceries --kind any
label clips
label pets --kind animal
label openimages --kind animal
label products --kind thing
label portraits --kind near
label clothes --kind thing
label flowers --kind thing
PYTHONPATH=$lists/../..${PYTHONPATH:+:$PYTHONPATH} python -m recipes.draw_shapes backgrounds shapes

# The people of the clips serve as cutouts too: they are near the camera, as few in the photographs are.
rm -rf people && mkdir -p people/images people/masks
for mask in clips/near_*/masks/*.png clips/person_*/masks/*.png; do
    clip=${mask%/masks/*} frame=$(basename "$mask" .png)
    cp "$mask" "people/masks/${clip#clips/}_$frame.png"
    cp "$clip/frames/$frame.jpg" "people/images/${clip#clips/}_$frame.jpg"
done

# Few photographs show a pet in somebody's hands or in its bed, but many videos do. So these get a weight of their own.
rm -rf touched_pets && mkdir -p touched_pets/images touched_pets/masks
while read -r name; do
    cp "pets/masks/$name.png" touched_pets/masks/
    cp "pets/images/$name".* touched_pets/images/
done < "$lists/touched_pets.txt"
