#!/bin/sh
# Trains the default model and writes RUNS/final.safetensors; run it again to continue.
#   usage: train.sh DATA RUNS [KEY=VALUE ...]
# DATA is the folder that label.sh creates. The keys change the config of every run, for instance its hardware.
set -eu
here=$(dirname "$(realpath "$0")") data=$1 runs=$2
shift 2
overrides=$*

train() {  # NAME KEY=VALUE...
    output=$runs/$1
    shift
    set -- "$@" $overrides
    [ ! -f "$output/last.pt" ] || set -- "$@" --resume
    isomer train "$here.yaml" "data.root=$data" "output=$output" "$@"
}
tune() {  # NAME START SEED STEPS
    train "$1" "model.init=$2" "seed=$3" "optimizer.steps=$4" data.reuse=4 optimizer.decay=700 optimizer.warmup=40 \
        optimizer.learning_rate=1e-3 optimizer.encoder_learning_rate=1e-3 optimizer.ema=0.995
}
average() { python "$here/../../benchmarks/average.py" "$@"; }

# Checkpoints of equal loss disagree about whole things, such as a chair, so the result is a mean of several.
train long
tune first "$runs/long/last.safetensors" 7 1100
average "$runs"/long/last.safetensors "$runs"/first/last.safetensors -o "$runs/mean.safetensors"
tune second "$runs/mean.safetensors" 11 900
tune third "$runs/mean.safetensors" 13 1200
average "$runs"/mean.safetensors "$runs"/second/last.safetensors "$runs"/third/last.safetensors -o "$runs/final.safetensors"
